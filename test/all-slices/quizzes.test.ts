/** The instructor's side of quizzes, and how it shows in the gradebook, the calendar, notifications and copies. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs, minuteMs } from "#base/time-units.ts";
import { notification } from "#contributions/notifications.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";

const planet = { type: "short_text", text: "Which planet is red?", answers: [{ text: "Mars" }] };
const used = ["materials", "assignments", "grades", "calendar", "question-bank", "quizzes", "progress"];

eachCourse(
  "quizzes",
  slices.filter(({ name }) => used.includes(name)),
  (built) => {
    const call = <Name extends OperationName>(name: Name, input: InputOf<Name>, as: Persona = "instructor") =>
      built().test.must<OutputOf<Name>>(built().people[as].token, name, input as JsonObject);
    const settle = () => built().test.kernel.settle();
    const slotOf = async (content: JsonObject, points = 1) => ({
      itemId: (await buildItem(built(), content)).itemId,
      points,
    });
    const take = (quizId: string, as: Persona, ...texts: string[]) =>
      buildAttempt(built(), quizId, { as, responses: texts.map((text) => ({ text })) });
    /** The grade as the student sees it, which is the same on the quiz's page and in the gradebook. */
    async function gradeOf(quizId: string, as: Persona = "student") {
      const { mine, courseId } = await call("quizzes.getQuiz", { quizId }, as);
      const { cells } = await call("grades.getStudentGrades", { courseId }, as);
      assert.equal(cells.find(({ columnId }) => columnId === quizId)?.points, mine?.points);
      return mine?.points;
    }
    const notifications = () => notification.of(built().test.kernel.registry.slices);
    /** What the student is notified of since the quiz was published. */
    async function notificationsOf(quizId: string) {
      const kinds = (await built().test.events()).flatMap((event) =>
        notifications().filter(({ when }) => {
          const occasion = "read" in when ? when.read(event) : null;
          return (
            occasion?.id === quizId &&
            (!("personId" in occasion.to) || occasion.to.personId === built().people.student.id)
          );
        }),
      );
      return kinds.slice(1).map(({ kind }) => kind);
    }

    test("only a quiz that can be taken is published, and attempts fix its questions", async () => {
      const { itemId } = await buildItem(built(), planet, { tags: ["red"] });
      await buildItem(built(), planet, { tags: ["red"] });
      const draw = { draw: { pool: { tags: ["red"] }, count: 1 } };
      for (const [slots, message] of [
        [[], /at least one question/],
        [[{ itemId, points: 0 }], /no points/],
        [[{ itemId }, { itemId }], /already in this quiz/],
        [[{ itemId: built().course.courseId }], /isn't in the course's question bank/],
        [[{ itemId, ...draw }], /either a question or a draw/],
        [[{ itemId }, draw, draw], /need more questions/],
      ] as const)
        await assert.rejects(buildQuiz(built(), [...slots]), message);
      const slots = [{ itemId }, draw];
      const quizId = await buildQuiz(built(), slots, { timeLimitMinutes: 30 });
      await buildAttempt(built(), quizId, { isOpen: true });
      const seen = { quizId, version: 1 };
      await assert.rejects(
        call("quizzes.setQuizParts", { ...seen, parts: [{ slots: [{ itemId }] }] }),
        /are fixed/,
      );
      await assert.rejects(call("quizzes.updateQuiz", { ...seen, published: false }), /can't unpublish/);
      await assert.rejects(call("quizzes.updateQuiz", { ...seen, asksCertainty: true }), /can't change/);
      await assert.rejects(call("quizzes.updateQuiz", { ...seen, timeLimitMinutes: 3 }), /can't shorten/);
      await call("quizzes.setQuizParts", { ...seen, parts: [{ title: "Colors", slots }] });
    });

    test("extra time reaches an open attempt and the calendar, and everyone's results wait for it", async () => {
      const {
        test: { clock },
        course: { courseId },
        people,
      } = built();
      const start = clock.now();
      const settings = { timeLimitMinutes: 30, closesAt: start + 30 * minuteMs, reviewGrade: "after_close" };
      const quizId = await buildQuiz(built(), [await slotOf(planet)], settings);
      await take(quizId, "classmate", "Mars");
      await buildAttempt(built(), quizId, { responses: [{ text: "Mars" }], isOpen: true });
      const student = { courseId, studentId: people.student.id };
      const { extensionId } = await call("activities.setExtension", { ...student, timeFactor: 2 });
      await call("activities.setExtension", { ...student, activityId: quizId, extraMinutes: 5 });
      await assert.rejects(
        call("activities.setExtension", { ...student, activityId: quizId, closesAt: start }),
        /later time/,
      );
      const end = start + 65 * minuteMs;
      const dates = await call("calendar.getCalendar", { from: end, to: end + 1 }, "student");
      assert.equal(dates.items.length, 1);
      clock.advance(64 * minuteMs);
      assert.deepEqual(await notificationsOf(quizId), ["quiz_accommodation"]);
      const [reminder] = notifications().flatMap(({ about, when }) =>
        about.kind === "quiz" && "dates" in when ? when : [],
      );
      const reminded = await built().test.kernel.store.read(async (database) => {
        const looking = { database, slices: built().test.kernel.registry.slices, now: clock.now() };
        const [date] = (await reminder?.dates(looking, { from: clock.now(), to: end })) ?? [];
        return date && reminder?.owing(looking, date, [people.student.id, people.classmate.id]);
      });
      assert.deepEqual(reminded.value, [people.student.id]);
      const { items } = await call("quizzes.listResults", { quizId, filter: "in_progress" });
      assert.deepEqual(
        items.flatMap(({ attempts }) => attempts.map(({ endsAt, answered }) => [endsAt, answered])),
        [[end, 1]],
      );
      assert.equal(await gradeOf(quizId, "classmate"), null);
      clock.advance(2 * minuteMs);
      assert.equal(await gradeOf(quizId, "classmate"), 1);
      await call("activities.removeExtension", { extensionId });
    });

    test("each method picks its attempt", async () => {
      const quizId = await buildQuiz(built(), [await slotOf(planet, 3), await slotOf(planet, 6)], {
        attemptsMax: 3,
      });
      for (const texts of [["Mars"], ["Mars", "Mars"], []]) await take(quizId, "student", ...texts);
      const grades = [];
      for (const [at, gradeMethod] of (["first", "highest", "latest", "average"] as const).entries()) {
        await call("quizzes.updateQuiz", { quizId, version: at + 1, gradeMethod });
        grades.push(await gradeOf(quizId));
      }
      assert.deepEqual(grades, [3, 9, 0, 4]);
      assert.equal((await call("quizzes.getQuizStatistics", { quizId })).mean, 3);
    });

    test("a regrade does what its preview says, and grades by hand survive", async () => {
      const item = await buildItem(built(), { ...planet, answers: [{ text: "Venus" }] });
      const { itemId } = item;
      const quizId = await buildQuiz(built(), [{ itemId, points: 4 }, await slotOf(planet, 6)]);
      const attemptId = await take(quizId, "classmate", "Marz", "Mars");
      await take(quizId, "student", "Mars", "=Pluto");
      const { answerId } = await call("quizzes.getAnswerToGrade", { quizId, itemId });
      await call("quizzes.gradeAnswer", { answerId, version: 0, points: 3 });
      await call("question-bank.updateItem", {
        itemId,
        version: 1,
        content: { ...item.content, answers: planet.answers },
      });
      await settle();
      await assert.rejects(
        call("quizzes.regradeItem", { quizId, itemId, action: "current_key", itemVersion: 1 }),
        /after your preview/,
      );
      const students = ["student", "classmate"] as const;
      const grades = () => Promise.all(students.map((as) => gradeOf(quizId, as)));
      for (const [action, ...expected] of [
        ["current_key", 4, 9],
        ["dropped", 0, 10],
        ["full_credit", 4, 10],
        ["current_key", 4, 9],
      ] as const) {
        const before = await grades();
        const { items, itemVersion } = await call("quizzes.previewRegrade", { quizId, itemId, action });
        const promised = students.map(
          (as, at) => items.find(({ studentId }) => studentId === built().people[as].id)?.after ?? before[at],
        );
        await call("quizzes.regradeItem", { quizId, itemId, action, itemVersion });
        await settle();
        assert.deepEqual([promised, await grades()], [expected, expected], action);
        const { unscaled } = await call("quizzes.reviewAttempt", { attemptId }, "classmate");
        assert.deepEqual(unscaled, action === "dropped" ? { points: 6, pointsMax: 6 } : null);
      }
      assert.deepEqual(await notificationsOf(quizId), ["quiz_graded", "quiz_graded", "quiz_graded"]);
      assert.match((await call("quizzes.exportResults", { quizId })).text, /,4,Mars,4,'=Pluto,0\r\n/);
    });

    onSqlite().test(
      "a corrected key reaches an open attempt, but a key that no one could choose reaches none",
      async () => {
        const options = [
          { id: "a", text: "Venus", credit: 1 },
          { id: "b", text: "Mars" },
        ];
        const { itemId, content } = await buildItem(built(), {
          type: "single_choice",
          text: planet.text,
          options,
        });
        const quizId = await buildQuiz(built(), [{ itemId }]);
        const responses = [{ optionIds: [content.options[1]?.id ?? ""] }];
        const attemptId = await buildAttempt(built(), quizId, { responses, isOpen: true });
        const regrade = { quizId, itemId, action: "current_key" } as const;
        async function correct(version: number, key: string, added: typeof options) {
          const keyed = [...content.options, ...added].map((each) => ({
            ...each,
            credit: Number(each.text === key),
          }));
          await call("question-bank.updateItem", {
            itemId,
            version,
            content: { ...content, options: keyed },
          });
          await call("quizzes.regradeItem", { ...regrade, itemVersion: version + 1 });
          await settle();
        }
        await correct(1, "Mars", []);
        await call("quizzes.submitAttempt", { attemptId }, "student");
        await correct(2, "Ares", [{ id: "c", text: "Ares" }]);
        assert.deepEqual(
          [await gradeOf(quizId), (await call("quizzes.previewRegrade", regrade)).unfit],
          [1, 1],
        );
      },
    );

    test("essays are graded by a scaled rubric, by one grader at a time, and stay hidden until the release", async () => {
      const rubric = [
        {
          title: "Cause",
          levels: [
            { title: "Vague", points: 1 },
            { title: "Clear", points: 4 },
          ],
        },
      ];
      const slot = await slotOf({ type: "essay", text: "Why is Mars red?", rubric }, 10);
      const quizId = await buildQuiz(built(), [slot], { reviewGrade: "on_release" });
      await take(quizId, "student", "Rust.");
      assert.equal((await call("quizzes.listAskedItems", { quizId })).items[0]?.toGrade, 1);
      const answer = () => call("quizzes.getAnswerToGrade", { quizId, itemId: slot.itemId });
      const { answerId, criteria } = await answer();
      const levels = criteria.map(({ criterionId, levels }) => ({
        criterionId,
        levelId: levels[0]?.levelId ?? "",
      }));
      await assert.rejects(call("quizzes.gradeAnswer", { answerId, version: 0, points: 11 }), /10 or less/);
      await call("quizzes.gradeAnswer", { answerId, version: 0, levels }, "assistant");
      await assert.rejects(
        call("quizzes.gradeAnswer", { answerId, version: 0, points: 7 }),
        /changed this grade/,
      );
      await call("quizzes.gradeAnswer", { answerId, version: 1, points: 7 });
      assert.deepEqual(
        (await answer()).grades.map(({ points }) => points),
        [7, 2.5],
      );
      assert.deepEqual([await gradeOf(quizId), await notificationsOf(quizId)], [null, []]);
      const { grading } = await call("progress.getToday", {});
      assert.partialDeepStrictEqual(
        grading.filter(({ assignmentId }) => assignmentId === quizId),
        [{ toGrade: 0, toRelease: 1 }],
      );
      await call("quizzes.releaseResults", { quizId });
      assert.deepEqual([await gradeOf(quizId), await notificationsOf(quizId)], [7, ["quiz_results"]]);
    });

    test("a copy has its own questions and later dates, and a material that waits for a quiz in the trash stays locked", async () => {
      const { courseId } = built().course;
      const closesAt = built().test.clock.now() + 3 * dayMs;
      const quizId = await buildQuiz(built(), [await slotOf(planet)], { title: "Comets", closesAt });
      const copy = await call("courses.copyCourse", {
        courseId,
        code: "COPY",
        term: "Next",
        choices: ["quizzes"],
        shiftDays: 7,
      });
      await settle();
      const { items } = await call("quizzes.listQuizzes", { courseId: copy.course?.courseId ?? "" });
      const copied = items.find(({ title }) => title === "Comets");
      assert.equal(copied?.rules.closesAt, closesAt + 7 * dayMs);
      assert.equal(
        (await call("quizzes.previewQuiz", { quizId: copied.quizId })).questions[0]?.item.text,
        planet.text,
      );

      const { materialId, version } = await call("materials.createPage", {
        courseId,
        title: "Tails",
        text: "Dust.",
        published: true,
      });
      await call("materials.setMaterialRelease", {
        materialId,
        version,
        after: [{ kind: "assignment", id: quizId }],
      });
      await assert.rejects(call("materials.getPage", { materialId }, "student"));
      await call("activities.deleteActivity", { activityId: quizId });
      await settle();
      await assert.rejects(call("materials.getPage", { materialId }, "student"), { code: "forbidden" });
    });
  },
);
