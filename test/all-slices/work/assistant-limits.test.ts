/** Where the limits of teaching assistants begin and end: extensions, drafts, cleared grades and harmless changes. */

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { hourMs, minuteMs } from "#base/time-units.ts";
import { codeOf, openTestKernel } from "#kernel/testing.ts";
import { activityKind } from "#slices/activities/api.ts";
import { type BuiltCourse, buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import { recitalsSlice } from "./recitals-slice.ts";

type Ids = Record<"id" | `${"assignment" | "extension" | "column" | "material"}Id`, string>;

let built: BuiltCourse;
let courseId: string, studentId: string;

/** What the guard has asked the trial kind. */
const asked: string[] = [];
const contributes = activityKind.of([recitalsSlice]).map((kind) =>
  activityKind({
    ...kind,
    async questions() {
      asked.push("questions");
      return [];
    },
    async hasUnmatchedWork() {
      asked.push("started");
      return true;
    },
  }),
);

before(async () => {
  built = await buildCourse(await openTestKernel({ slices: [...slices, { ...recitalsSlice, contributes }] }));
  [courseId, studentId] = [built.course.courseId, built.people.student.id];
});
after(() => built.test.close());

const must = (who: Persona, name: string, input: JsonObject) =>
  built.test.must<Ids>(built.people[who].token, name, input);
const teach = (name: string, input: JsonObject) => must("instructor", name, input);
const tries = async (name: string, input: JsonObject) =>
  codeOf(await built.test.call(built.people.assistant.token, name, input));
const fromNow = (ms: number) => built.test.clock.now() + ms;
const question = () => buildItem(built, { type: "short_text", text: "Which?", answers: [{ text: "xylem" }] });
const essay = (settings: JsonObject) =>
  teach("assignments.createAssignment", {
    courseId,
    title: "Essay",
    pointsMax: 10,
    published: true,
    ...settings,
  });

async function sendFile(name: string, assignmentId: string) {
  const uploadId = await built.test.upload(`person:${studentId}`, "essay.txt", Buffer.from("Mine"));
  await must("student", name, { assignmentId, uploadId });
}

test("an assistant can only take back the part of an extension that wasn't used", async () => {
  const { assignmentId: activityId } = await essay({ dueAt: fromNow(minuteMs) });
  const given = { courseId, activityId, studentId, dueAt: fromNow(2 * hourMs) };
  const unused = await teach("activities.setExtension", given);
  assert.equal(await tries("activities.removeExtension", { extensionId: unused.extensionId }), "done");
  const { extensionId } = await must("assistant", "activities.setExtension", given);
  built.test.clock.advance(hourMs);
  await sendFile("assignments.submitAssignment", activityId);
  built.test.clock.advance(minuteMs);
  assert.equal(await tries("activities.removeExtension", { extensionId }), "forbidden");
  const move = (ms: number) => tries("activities.setExtension", { ...given, dueAt: fromNow(ms) });
  assert.deepEqual([await move(-5 * minuteMs), await move(minuteMs)], ["forbidden", "done"]);
  await teach("activities.removeExtension", { extensionId });
});

test("while names are hidden, the refusal doesn't tell who has submitted", async () => {
  const { assignmentId: activityId } = await essay({ dueAt: fromNow(minuteMs), isAnonymous: true });
  await sendFile("assignments.submitAssignment", activityId);
  for (const { id } of [built.people.student, built.people.classmate]) {
    const given = { courseId, activityId, studentId: id, dueAt: fromNow(hourMs) };
    const { extensionId } = await must("assistant", "activities.setExtension", given);
    assert.equal(await tries("activities.removeExtension", { extensionId }), "forbidden");
  }
});

test("during an attempt, an assistant can add time and tag a question, but can't take time away", async () => {
  const { itemId } = await question();
  const quizId = await buildQuiz(built, [{ itemId }], { timeLimitMinutes: 10 });
  const given = { courseId, studentId: built.people.classmate.id, timeFactor: 2 };
  const { extensionId } = await teach("activities.setExtension", given);
  await must("classmate", "quizzes.startAttempt", { quizId });
  assert.equal(await tries("activities.removeExtension", { extensionId }), "forbidden");
  const replace = (timeFactor: number) =>
    tries("activities.setExtension", { ...given, activityId: quizId, timeFactor });
  assert.deepEqual([await replace(1.5), await replace(3)], ["forbidden", "done"]);
  assert.equal(
    await tries("question-bank.organizeItems", { courseId, itemIds: [itemId], addTags: ["roots"] }),
    "done",
  );
});

test("a draft fixes the task, but an assistant can still allow more attempts and add a lock", async () => {
  const { assignmentId } = await essay({ attemptsMax: 2 });
  await sendFile("assignments.addDraftFile", assignmentId);
  const change = (fields: JsonObject) =>
    tries("assignments.updateAssignment", { assignmentId, version: 1, ...fields });
  assert.equal(await change({ instructions: "A poem." }), "forbidden");
  assert.equal(await change({ attemptsMax: 1 }), "forbidden");
  assert.equal(await change({ attemptsMax: 3 }), "done");
  const { materialId } = await teach("materials.createPage", {
    courseId,
    title: "Solution",
    published: true,
  });
  const lock = { materialId, version: 1, after: [{ kind: "work_over", id: assignmentId }] };
  assert.equal(await tries("materials.setMaterialRelease", lock), "done");
  assert.equal(await tries("materials.setMaterialRelease", { materialId, version: 2 }), "forbidden");
});

test("clearing a column's grades doesn't let an assistant remove it", async () => {
  const { columnId } = await teach("grades.addGradeColumn", { courseId, title: "Oral", pointsMax: 10 });
  for (const [at, points] of [8, null].entries())
    await teach("grades.setGradeCells", {
      courseId,
      cells: [{ columnId, studentId, version: at + 1, points, excused: false }],
    });
  assert.equal(await tries("grades.removeGradeColumn", { courseId, columnId }), "forbidden");
  await teach("grades.removeGradeColumn", { courseId, columnId });
});

test("the history names the person for whom a job has changed a grade", async () => {
  const { itemId } = await question();
  const quizId = await buildQuiz(built, [{ itemId }]);
  await buildAttempt(built, quizId, { responses: [{ text: "bark" }] });
  await teach("quizzes.regradeItem", { quizId, itemId, action: "full_credit", itemVersion: 1 });
  await built.test.kernel.settle();
  const history = await teach("grades.listGradeChanges", { courseId, columnId: quizId, studentId });
  assert.ok(JSON.stringify(history).includes(built.people.instructor.id));
});

test("the guard asks once what is started, and loads the questions once before and once after", async () => {
  const { id } = await teach("recitals.addRecital", { courseId });
  await built.test.kernel.settle();
  asked.length = 0;
  assert.equal(await tries("recitals.act", { courseId, id, studentId, action: "add a verse" }), "forbidden");
  assert.deepEqual(asked, ["started", "questions", "questions"]);
});
