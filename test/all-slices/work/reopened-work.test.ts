/** Teaching assistants are only refused if a solution really was open, whatever else has changed since. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { numberQuestion } from "#slices/games/fixtures.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import {
  addMaterial,
  addWork,
  built,
  call,
  courseId,
  inHours,
  inNewCourses,
  onlyFor,
  wait,
} from "./solutions-course.ts";

inNewCourses();

const kinds = {
  async quiz() {
    const { itemId } = await buildItem(built, numberQuestion(7));
    const id = await buildQuiz(built, [{ itemId }], { closesAt: inHours(1) });
    await buildAttempt(built, id);
    return id;
  },
  async assignment() {
    const id = await addWork();
    await addMaterial({ after: [{ kind: "work_over", id }] });
    return id;
  },
};
const extend = (activityId: string, who: "student" | "classmate") =>
  call(
    "activities.setExtension",
    { courseId, activityId, studentId: built.people[who].id, closesAt: inHours(3) },
    "assistant",
  );

for (const [kind, add] of Object.entries(kinds)) {
  test(`a longer extension or a new title doesn't count as reopening the ${kind}`, async () => {
    const activityId = await add();
    await extend(activityId, "classmate");
    await wait(2);
    await extend(activityId, "classmate");
    await call("activities.updateActivity", { activityId, title: "Renamed" });
    await assert.doesNotReject(extend(activityId, "student"));
  });

  test(`a date for one student reopens the ${kind}, and one for everyone is a new start`, async () => {
    const activityId = await add();
    await wait(2);
    const assignees = [{ kind: "student", id: built.people.classmate.id, closesAt: inHours(3) }];
    await call("activities.updateActivity", { activityId, assignTo: { everyoneElse: true, assignees } });
    await assert.rejects(extend(activityId, "student"), /Students may have/);
    await call("activities.updateActivity", { activityId, closesAt: inHours(1) });
    await extend(activityId, "student");
  });
}

test("after two sections have had their quizzes, an assistant can duplicate one and delete that draft", async () => {
  const first = await kinds.quiz();
  await wait(0.1);
  const { activityId } = await call("activities.duplicateActivity", { activityId: first });
  await call("activities.updateActivity", { activityId: first, assignTo: onlyFor("student") });
  await call("activities.updateActivity", { activityId, assignTo: onlyFor("classmate"), published: true });
  await wait(2);
  const next = await call("activities.duplicateActivity", { activityId }, "assistant");
  await assert.doesNotReject(call("activities.deleteActivity", { activityId: next.activityId }, "assistant"));
});
