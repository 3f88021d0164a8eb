/** From a wrong answer in a quiz to reading, practice and the instructor's list. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { dayMs, hourMs } from "#base/time-units.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { numberQuestion } from "#slices/games/fixtures.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import { buildPracticeCourse, practiceSlices } from "../testing.ts";

eachCourse("mistakes", practiceSlices, (school) => {
  /** The student has missed a question about the second of two skills. */
  async function afterQuiz(settings: JsonObject = {}) {
    const course = await buildPracticeCourse(school());
    const { built, call, courseId, addPage, addSkill } = course;
    const otherId = await addSkill("Orbits", 3);
    const materialId = await addPage("The sea");
    const skillId = await addSkill("Tides", 3, [materialId]);
    const { itemId } = await buildItem(built, numberQuestion(5));
    await call("skills.setTaskSkill", { courseId, taskId: itemId, skillId }, "instructor");
    const quizId = await buildQuiz(built, [{ itemId }], settings);
    const attemptId = await buildAttempt(built, quizId, { responses: [{ text: "4" }] });
    await course.clock.advance(1_000);
    return {
      ...course,
      otherId,
      skillId,
      materialId,
      quizId,
      review: () => call("quizzes.reviewAttempt", { attemptId }),
      help: async () => (await call("practice.listMistakes", { courseId, subjectId: quizId })).items,
      plan: async () => (await call("practice.getOverview", { courseId })).mistakes,
      mostMissed: async () =>
        (await call("practice.listMostMissed", { courseId }, "instructor")).items.map(
          ({ missed, answered }) => `${missed} of ${answered}`,
        ),
    };
  }

  test("a wrong answer leads to its reading and begins the next round, until it's practiced", async () => {
    const { help, review, plan, startRound, materialId, skillId } = await afterQuiz();
    const [offer] = await help();
    const { questions, hiddenUntil } = await review();
    assert.deepEqual([offer?.answerId, hiddenUntil], [questions[0]?.answerId, "release"]);
    assert(offer?.readingPath?.includes(materialId) && offer.practicePath?.includes(skillId));
    assert.equal(await plan(), "first");
    const round = await startRound();
    const [first] = (await round.look()).questions;
    assert.deepEqual([first?.skillTitle, first?.reason], ["Tides", "missed"]);
    await round.answer("right");
    assert.equal(await plan(), null);
  });

  test("a round that begins with something else says why, for two weeks", async () => {
    const { plan, help, setRule, otherId, skillId, clock } = await afterQuiz();
    await setRule("skill", otherId, "pinned");
    assert.equal(await plan(), "after_pinned");
    await setRule("skill", skillId, "excluded");
    assert.deepEqual([await plan(), (await help())[0]?.practicePath], ["no_questions", null]);
    await clock.advance(14 * dayMs);
    assert.equal(await plan(), null);
  });

  test("nothing tells of a mistake before the quiz shows it", async () => {
    const closesAt = school().test.clock.now() + hourMs;
    const { help, plan, review, mostMissed, clock } = await afterQuiz({
      closesAt,
      reviewAnswers: "after_close",
    });
    const told = async () => [
      (await help()).length,
      await plan(),
      await mostMissed(),
      (await review()).hiddenUntil,
    ];
    assert.deepEqual(await told(), [0, null, [], "close"]);
    await clock.advance(2 * hourMs);
    assert.deepEqual(await told(), [1, "first", ["1 of 1"], null]);
  });

  test("a better attempt settles a mistake, and instructors still see each student's first answer", async () => {
    const { built, quizId, plan, mostMissed } = await afterQuiz({ attemptsMax: 2 });
    for (const as of ["student", "classmate"] as const)
      await buildAttempt(built, quizId, { as, responses: [{ text: "5" }] });
    assert.deepEqual([await plan(), await mostMissed()], [null, ["1 of 2"]]);
  });

  test("a mostly right answer isn't among the most missed", async () => {
    const { built, mostMissed } = await afterQuiz();
    const numbers = [{ value: "5" }, { value: "4", credit: 0.8 }];
    const { itemId } = await buildItem(built, { ...numberQuestion(5), numbers });
    const quizId = await buildQuiz(built, [{ itemId }]);
    await buildAttempt(built, quizId, { responses: [{ text: "4" }] });
    await buildAttempt(built, quizId, { as: "classmate", responses: [{ text: "3" }] });
    assert.deepEqual(await mostMissed(), ["1 of 1", "1 of 2"]);
  });
});
