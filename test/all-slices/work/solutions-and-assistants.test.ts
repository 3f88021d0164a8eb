/** Teaching assistants neither open a solution early, nor give a second chance after it was open. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { numberQuestion } from "#slices/games/fixtures.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import {
  addMaterial,
  addSheet,
  addWork,
  built,
  call,
  courseId,
  inHours,
  inNewCourses,
  isLocked,
  onlyFor,
  wait,
} from "./solutions-course.ts";

inNewCourses();

const extension = (activityId: string, who: "student" | "classmate") => ({
  courseId,
  activityId,
  studentId: built.people[who].id,
  closesAt: inHours(3),
});
const solutions = {
  material: (id: string) => addMaterial({ after: [{ kind: "work_over", id }] }),
  sheet: (activityId: string) => addSheet({ activityId }),
};

for (const [kind, addSolution] of Object.entries(solutions))
  test(`an assistant extends work until its ${kind} opens, and can't open that by taking the extension back`, async () => {
    const activityId = await addWork();
    await addSolution(activityId);
    const extend = () => call("activities.setExtension", extension(activityId, "student"), "assistant");
    const { extensionId } = await extend();
    await wait(2);
    await assert.rejects(
      call("activities.removeExtension", { extensionId }, "assistant"),
      /would open the solution/,
    );
    await wait(2);
    await assert.rejects(extend(), /may have read the solution/);
    await assert.rejects(
      call("activities.updateActivity", { activityId, closesAt: inHours(1) }, "assistant"),
      /may have read the solution/,
    );
    await call("activities.duplicateActivity", { activityId }, "assistant");
  });

async function takenQuiz() {
  const { itemId } = await buildItem(built, numberQuestion(7));
  const quizId = await buildQuiz(built, [{ itemId }], {
    closesAt: inHours(1),
    attemptsMax: 1,
    assignTo: onlyFor("student"),
  });
  return { itemId, quizId, attemptId: await buildAttempt(built, quizId) };
}
const laterSitting = () => ({
  published: true,
  opensAt: inHours(3),
  closesAt: inHours(5),
  assignTo: onlyFor("classmate"),
});

test("keys wait for another section's quiz with the same question, even before it opens", async () => {
  const { itemId, attemptId } = await takenQuiz();
  await buildQuiz(built, [{ itemId }], laterSitting());
  for (const isShown of [false, false, true]) {
    await wait(2);
    assert.equal((await call("quizzes.reviewAttempt", { attemptId }, "student")).showsSolutions, isShown);
  }
});

test("an assistant can't close or delete another section's duplicate of started work", async () => {
  const { activityId } = await call("activities.duplicateActivity", {
    activityId: (await takenQuiz()).quizId,
  });
  await call("activities.updateActivity", { activityId, ...laterSitting() });
  await assert.rejects(call("activities.updateActivity", { activityId, closesAt: inHours(4) }, "assistant"), {
    code: "forbidden",
  });
  await assert.rejects(call("activities.deleteActivity", { activityId }, "assistant"), { code: "forbidden" });
});

test("an instructor's late extension doesn't let an assistant give attempts to students who saw the keys", async () => {
  const { quizId } = await takenQuiz();
  await call("activities.updateActivity", {
    activityId: quizId,
    assignTo: { everyoneElse: true, assignees: [] },
  });
  await wait(2);
  await call("activities.setExtension", extension(quizId, "classmate"));
  await assert.rejects(
    call("activities.setExtension", { ...extension(quizId, "student"), extraAttempts: 1 }, "assistant"),
    /may have seen the correct answers/,
  );
});

test("a solution stays open when its work is duplicated for another task", async () => {
  const id = await addWork({ instructions: "Explain water." });
  const materialId = await solutions.material(id);
  await wait(2);
  const { activityId } = await call("activities.duplicateActivity", { activityId: id });
  assert.equal(await isLocked(materialId), true);
  await call("assignments.updateAssignment", {
    assignmentId: activityId,
    version: 1,
    instructions: "Count the planets.",
  });
  assert.equal(await isLocked(materialId), false);
});
