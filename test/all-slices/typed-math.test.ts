/** What happens to typed mathematics between saving and the gradebook, and to keys that wait for a review. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Kysely } from "kysely";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { minuteMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildProblem } from "#slices/problems/fixtures.ts";
import type { ProblemsTables } from "#slices/problems/tables.ts";
import type { QuestionBankTables } from "#slices/question-bank/tables.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import type { QuizzesTables } from "#slices/quizzes/tables.ts";

type Tables = QuizzesTables & QuestionBankTables & ProblemsTables;

const decay = { type: "math", text: "How much is left?", answers: [{ text: "N0*e^(-k*t)" }] };
const right = { text: "N0/e^(k t)" };
const unclear = { text: "N0 * (" };
const others = slices.filter(({ name }) => !["identity", "courses"].includes(name));

eachCourse("typed mathematics", others, (built) => {
  const call = <Name extends OperationName>(name: Name, input: InputOf<Name>, as: Persona = "instructor") =>
    built().test.must<OutputOf<Name>>(built().people[as].token, name, input as JsonObject);
  const settle = () => built().test.kernel.settle();
  const pointsOf = async (attemptId: string) => (await call("quizzes.reviewAttempt", { attemptId })).points;
  const write = (change: (db: Kysely<Tables>) => Promise<void>) =>
    built().test.kernel.store.write(({ database }) => change(tablesOf<Tables>(database)));
  async function newQuiz(settings: JsonObject = {}) {
    const { itemId } = await buildItem(built(), decay);
    return { itemId, quizId: await buildQuiz(built(), [{ itemId }], settings) };
  }

  test("practice asks again, and keeps how the answer was read", async () => {
    const { courseId } = built().course;
    const { itemId } = await buildItem(built(), decay);
    await call("practice.setRule", { courseId, kind: "question", subjectIds: [itemId], rule: "allowed" });
    await settle();
    const { roundId } = await call("practice.startRound", { courseId }, "student");
    const answer = (response: typeof right) =>
      call("practice.answerQuestion", { courseId, roundId, position: 0, response }, "student");
    await assert.rejects(answer(unclear), { code: "answer_unclear" });
    assert.equal((await answer(right)).score.fraction, 1);
    const { questions } = await call("practice.getRound", { courseId, roundId }, "student");
    assert.match(questions[0]?.result?.score.reading ?? "", /N_\{0\}/);
  });

  test("an unclear answer costs no try, and another language is no other answer", async () => {
    const { quizId } = await newQuiz({ feedback: "immediate" });
    const attemptId = await buildAttempt(built(), quizId, { responses: [unclear], isOpen: true });
    const place = { attemptId, position: 0 };
    await assert.rejects(call("quizzes.checkAnswer", place, "student"), { code: "answer_unclear" });
    for (const [at, language] of ["en", "de"].entries()) {
      await call(
        "quizzes.saveAnswer",
        { ...place, sequence: at + 2, response: { ...right, language } },
        "student",
      );
      assert.partialDeepStrictEqual(await call("quizzes.checkAnswer", place, "student"), {
        triesUsed: 1,
        points: 1,
      });
    }
    await call("quizzes.submitAttempt", { attemptId }, "student");
  });

  test("an answer that wasn't scored by the deadline counts, and an unclear one waits for a person", async () => {
    const { quizId, itemId } = await newQuiz({ closesAt: built().test.clock.now() + minuteMs });
    const waiting = await buildAttempt(built(), quizId, { responses: [unclear] });
    const late = await buildAttempt(built(), quizId, { as: "classmate", responses: [right], isOpen: true });
    built().test.clock.advance(2 * minuteMs);
    // First the schedule submits it, and then its job scores it.
    await settle();
    await settle();
    assert.deepEqual([await pointsOf(waiting), await pointsOf(late)], [null, 1]);
    const { answerId, toGrade } = await call("quizzes.getAnswerToGrade", { quizId, itemId });
    await call("quizzes.gradeAnswer", { answerId, version: 0, points: 0.5 });
    assert.deepEqual([toGrade, await pointsOf(waiting)], [1, 0.5]);
  });

  test("an attempt that ends while its quiz is in the trash is scored", async () => {
    const { quizId } = await newQuiz({ closesAt: built().test.clock.now() + minuteMs });
    const attemptId = await buildAttempt(built(), quizId, { responses: [right], isOpen: true });
    await call("activities.deleteActivity", { activityId: quizId });
    built().test.clock.advance(2 * minuteMs);
    await settle();
    await settle();
    await call("activities.restoreActivity", { activityId: quizId });
    assert.equal(await pointsOf(attemptId), 1);
  });

  test("the grader of an unclear answer sees all tries, and a nearly right one isn't free", async () => {
    const half = { text: "N0" };
    const { itemId } = await buildItem(built(), {
      ...decay,
      answers: [...decay.answers, { ...half, credit: 0.5 }],
    });
    const quizId = await buildQuiz(built(), [{ itemId }], { feedback: "interactive", tryPenaltyPercent: 10 });
    const attemptId = await buildAttempt(built(), quizId, { responses: [half], isOpen: true });
    const place = { attemptId, position: 0 };
    await call("quizzes.checkAnswer", place, "student");
    await call("quizzes.saveAnswer", { ...place, sequence: 2, response: { text: "A e^(-k t)" } }, "student");
    assert.partialDeepStrictEqual(await call("quizzes.checkAnswer", place, "student"), {
      triesUsed: 2,
      points: null,
    });
    await call("quizzes.saveAnswer", { ...place, sequence: 3, response: unclear }, "student");
    await call("quizzes.submitAttempt", { attemptId }, "student");
    await buildAttempt(built(), quizId, { as: "classmate", responses: [unclear] });
    const first = await call("quizzes.getAnswerToGrade", { quizId, itemId });
    const next = await call("quizzes.getAnswerToGrade", { quizId, itemId, answerId: first.nextId ?? "" });
    assert.deepEqual([first.equalAnswers, next.equalAnswers], [0, 0]);
    assert.deepEqual(
      first.tries.map(({ points, needsGrade }) => [points, needsGrade]),
      [
        [0.5, false],
        [0.9, true],
        [0.8, true],
      ],
    );
  });

  test("scores stay until an unedited key is regraded, and a person's grade stays after that", async () => {
    const { itemId } = await buildItem(built(), decay);
    const current = await buildItem(built(), {
      type: "numeric",
      text: "Which current?",
      numbers: [{ value: "0.4" }],
      units: [{ name: "A" }],
    });
    const quizId = await buildQuiz(built(), [{ itemId, points: 2 }, { itemId: current.itemId }], {
      reviewGrade: "after_submit",
    });
    const attempts: string[] = [];
    for (const as of ["student", "classmate"] as const)
      attempts.push(await buildAttempt(built(), quizId, { as, responses: [right, { text: "7 A" }] }));
    const { answerId } = await call("quizzes.getAnswerToGrade", { quizId, itemId });
    await call("quizzes.gradeAnswer", { answerId, version: 0, points: 2 });
    // As another reader scored them: 0 is right, and 400 mA is wrong.
    await write(async (db) => {
      await db.updateTable("items").set({ needs_key_review: true }).where("id", "=", itemId).execute();
      for (const [position, text] of ["0", "400 mA"].entries())
        await db
          .updateTable("quiz_answers")
          .set({
            response: { text, optionIds: [], parts: [], fileIds: [] },
            key_scores: {
              saved: { fraction: 1 - position, parts: [], feedback: "" },
              checked: null,
              tries: [],
            },
          })
          .where("attempt_id", "in", attempts)
          .where("position", "=", position)
          .execute();
    });
    async function regrade(id: string) {
      await call("quizzes.regradeItem", { quizId, itemId: id, action: "current_key", itemVersion: 1 });
      await settle();
      return Promise.all(attempts.map(pointsOf));
    }

    await call("question-bank.confirmKeys", { courseId: built().course.courseId, ids: [itemId] });
    await call("quizzes.regradeItem", {
      quizId,
      itemId: current.itemId,
      action: "full_credit",
      itemVersion: 1,
    });
    await settle();
    assert.deepEqual(await Promise.all(attempts.map(pointsOf)), [3, 3]);
    assert.deepEqual(await regrade(current.itemId), [3, 3]);

    const input = { quizId, itemId, action: "current_key" } as const;
    assert.partialDeepStrictEqual(await call("quizzes.previewRegrade", input), {
      raised: 0,
      lowered: 1,
      gradedByHand: 1,
      reworded: 0,
    });
    await assert.rejects(
      built().test.must(built().people.instructor.token, "quizzes.regradeItem", {
        ...input,
        itemVersion: 1,
        seenGradeChanges: "",
      }),
      { code: "grades_would_change" },
    );
    assert.deepEqual(await regrade(itemId), [3, 1]);
  });

  test("keys to review are listed with their readings, also in a copy, until they are saved or confirmed", async () => {
    const { courseId } = built().course;
    const steps = {
      type: "steps",
      text: "Solve it.",
      gaps: ["4", "x^0.5"].map((text, at) => ({
        id: `s${at}`,
        kind: "math",
        prompt: "Next?",
        answers: [{ text }],
      })),
    };
    const ids: string[] = [];
    for (const content of [decay, steps, { ...decay, answers: [{ text: "2t^2 - 1" }] }])
      ids.push((await buildItem(built(), content)).itemId);
    const [decayId = "", stepsId = ""] = ids;
    const { problemId, partId } = await buildProblem(built().test, courseId, built().people.instructor.id);
    const list = (more = {}) => call("question-bank.listKeysToReview", { courseId, ...more });
    const listedIds = async () => (await list()).items.map(({ id }) => id);
    assert.deepEqual(await listedIds(), []);

    await write(async (db) => {
      await db.updateTable("items").set({ needs_key_review: true }).where("id", "in", ids).execute();
      const { parts } = await db.selectFrom("problems").select("parts").executeTakeFirstOrThrow();
      const answers = ["x^0.5", "8", "entropy", "0.4 A", ""];
      await db
        .updateTable("problems")
        .set({
          needs_key_review: true,
          parts: parts.flatMap((part) =>
            answers.map((answer, at) => ({ ...part, partId: partId + at, answer })),
          ),
        })
        .execute();
    });
    const { items } = await list();
    const root = { key: "x^0.5", reading: "x^{0.5}" };
    assert.match(items[0]?.keys[0]?.reading ?? "", /N_\{0\}/);
    assert.deepEqual(
      items.slice(1).map(({ keys }) => keys),
      [[{ key: "4", reading: "4" }, root], [root]],
    );
    const { nextCursor } = await list({ limit: 1 });
    assert.deepEqual((await list({ cursor: nextCursor })).items, items.slice(1));

    const copied = await call("question-bank.copyItems", {
      courseId,
      fromCourseId: courseId,
      itemIds: [decayId],
    });
    await call("question-bank.updateItem", { itemId: decayId, version: 1 });
    assert.deepEqual(await listedIds(), [stepsId, ...copied.itemIds, problemId]);
    await call("question-bank.confirmKeys", { courseId, ids: [stepsId, problemId] });
    assert.deepEqual(await listedIds(), copied.itemIds);

    const answer = (typed: string) =>
      call("problems.answerPart", { courseId, problemId, partId, answer: typed, language: "de" }, "student");
    await assert.rejects(answer("x^("), { code: "answer_unclear" });
    await answer("x^0,5");
    assert.equal((await call("problems.getProblem", { courseId, problemId }, "student")).parts[0]?.credit, 1);
  });
});
