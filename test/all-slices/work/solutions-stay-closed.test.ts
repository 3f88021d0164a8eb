/** Other work, replaced files, assistants and copies don't open solutions early. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { exportedFile, importsInto } from "#slices/course-import/testing/imports.ts";
import { numberQuestion } from "#slices/games/fixtures.ts";
import { pdfOf } from "#slices/materials/fixtures.ts";
import { buildPaperExam } from "#slices/paper-exams/fixtures.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import {
  addMaterial,
  addSheet,
  addWork,
  built,
  call,
  confirm,
  copyCourse,
  courseId,
  file,
  inHours,
  inNewCourses,
  isLocked,
  isOpen,
  newCourse,
  onlyFor,
  question,
  upload,
  wait,
  waitsIn,
} from "./solutions-course.ts";

inNewCourses();

async function takenQuiz(settings: JsonObject = {}) {
  const { itemId } = await buildItem(built, numberQuestion(7));
  const quizId = await buildQuiz(built, [{ itemId }], { closesAt: inHours(1), ...settings });
  const attemptId = await buildAttempt(built, quizId);
  return { quizId, review: () => call("quizzes.reviewAttempt", { attemptId }, "student") };
}

const laterQuiz = (assignTo = onlyFor("classmate")) =>
  buildQuiz(built, [{ draw: { count: 1, pool: {} } }], {
    title: "Later",
    opensAt: inHours(3),
    closesAt: inHours(5),
    assignTo,
  });
const makeUpFor = async (id: string) => {
  const activityId = await laterQuiz();
  await call("activities.updateActivity", { activityId, replaces: { rule: "make_up", activityIds: [id] } });
  return activityId;
};

test("keys wait for other work that can draw their questions, but only while it's open", async () => {
  const { quizId, review } = await takenQuiz();
  await laterQuiz({ everyoneElse: true, assignees: [] });
  for (const title of [undefined, "Later", undefined]) {
    await wait(2);
    assert.equal((await review()).showsSolutions, title === undefined);
    assert.equal((await call("quizzes.getQuiz", { quizId })).keysWaitFor?.title, title);
  }
});

test("they wait for a make-up before it opens, also in the trash", async () => {
  const { quizId, review } = await takenQuiz();
  const activityId = await makeUpFor(quizId);
  await wait(2);
  assert.equal((await review()).showsSolutions, false);
  await call("activities.deleteActivity", { activityId });
  assert.equal((await review()).showsSolutions, false);
  await wait(4);
  assert.equal((await review()).showsSolutions, true);
});

test("a teaching assistant can't close that make-up early, even if no one has started it", async () => {
  const activityId = await makeUpFor((await takenQuiz()).quizId);
  await assert.rejects(call("activities.updateActivity", { activityId, closesAt: inHours(4) }, "assistant"), {
    code: "forbidden",
  });
});

test("answers that are held for the last sitting wait for a make-up too", async () => {
  const assignees = [{ kind: "student", id: built.people.classmate.id, closesAt: inHours(1.5) }];
  const { quizId, review } = await takenQuiz({ assignTo: { everyoneElse: true, assignees } });
  await makeUpFor(quizId);
  await wait(2);
  assert.deepEqual((await review()).questions, []);
});

test("a material can wait until work is over, and an assistant can't lift that", async () => {
  const { quizId: id } = await takenQuiz();
  const rules = { after: [{ kind: "work_over", id }] };
  const materialId = await addMaterial(rules);
  await addSheet();
  const change = (to: JsonObject) =>
    call("materials.setMaterialRelease", { materialId, version: 2, ...to }, "assistant");
  for (const to of [{}, { after: [{ kind: "assignment", id }] }])
    await assert.rejects(change(to), { code: "forbidden" });
  await change({ ...rules, availableUntil: inHours(9) });
  assert.deepEqual([await isLocked(materialId), await isOpen()], [true, false]);
  await wait(2);
  assert.deepEqual([await isLocked(materialId), await waitsIn()], [false, []]);
});

test("observers needn't read a required material, but wait until it opens", async () => {
  let id = await addMaterial({ after: [{ kind: "assignment", id: await addWork() }] });
  for (const text of ["Part 2", "Part 3"])
    id = await addMaterial({ after: [{ kind: "material", id }] }, text);
  assert.equal(await isLocked(id, "observer"), true);
  await wait(2);
  assert.equal(await isLocked(id, "observer"), false);
});

test("a sheet keeps waiting when the material's file and its own are replaced", async () => {
  const solution = "## Solution 1\n\nIt's pi.";
  const materialId = await addMaterial({ availableFrom: inHours(1) }, solution);
  const sheetId = await addSheet();
  for (const text of [solution, `${solution} Fixed.`]) {
    await call("problems.uploadSheet", { courseId, sheetId, uploadId: await upload(text) });
    await confirm(sheetId);
  }
  await call("materials.replaceMaterialFile", { materialId, version: 2, uploadId: await upload("Pi.") });
  for (const id of [courseId, await copyCourse(["practice", "materials"])])
    assert.partialDeepStrictEqual(await waitsIn(id), [{ reason: "material" }]);
});

test("and when the work's file is replaced, but not for next week's duplicate", async () => {
  const assignmentId = await addWork();
  await addSheet();
  await call("assignments.addAssignmentAttachment", { assignmentId, uploadId: await upload() });
  const { activityId } = await call("activities.duplicateActivity", { activityId: assignmentId });
  for (const id of [assignmentId, activityId])
    for (const { attachmentId, version } of (await call("assignments.getAssignment", { assignmentId: id }))
      .attachments)
      await call("assignments.replaceAssignmentAttachment", {
        attachmentId,
        version,
        uploadId: await upload(id),
      });
  assert.equal(await isOpen(), false);
  await wait(2);
  assert.equal(await isOpen(), true);
  assert.partialDeepStrictEqual(await waitsIn(await copyCourse(["practice", "assignments"])), [
    { reason: "closing" },
  ]);
});

test("the same goes for a paper exam's blank", async () => {
  const { id: personId, token } = built.people.instructor;
  const { examId } = await buildPaperExam(built.test, token, {
    courseId,
    text: file.replace("The exam: ", ""),
  });
  await addSheet();
  const { activityId } = await call("activities.duplicateActivity", { activityId: examId });
  for (const [at, id] of [examId, activityId].entries()) {
    const uploadId = await built.test.upload(`person:${personId}`, "new.pdf", Buffer.from(pdfOf(2 + at)));
    await call("paper-exams.uploadBlankExam", { examId: id, uploadId });
    await built.test.kernel.settle();
    assert.equal((await call("paper-exams.getPaperExamLayout", { examId: id })).pages.length, 2 + at);
  }
  assert.deepEqual(await waitsIn(), [{ reason: "grades", title: "Midterm", until: null }]);
});

test("and for the file of a graded discussion that is deleted", async () => {
  const { attachmentId } = await call("forum.addAttachment", { courseId, uploadId: await upload() });
  const { threadId, assignmentId } = await call("forum.startDiscussion", {
    courseId,
    title: "Mirrors",
    body: "See the file.",
    attachmentIds: [attachmentId],
    grading: { pointsMax: 5 },
  });
  await addSheet();
  const work = { activityId: assignmentId };
  await call("activities.deleteActivity", work);
  await call("forum.deleteThread", { threadId });
  await call("activities.restoreActivity", work);
  assert.equal(await isOpen(), false);
});

test("it waits for other students' version of the work, even in other words", async () => {
  const id = await addWork({ instructions: "Due on Monday.", assignTo: onlyFor("classmate") });
  await addSheet({ activityId: id });
  const { activityId } = await call("activities.duplicateActivity", { activityId: id });
  await call("assignments.updateAssignment", {
    assignmentId: activityId,
    version: 1,
    instructions: "Due on Friday.",
    assignTo: onlyFor("student"),
  });
  await wait(2);
  assert.equal(await isOpen(), false);
});

test("a copy stays closed without the work that asks its problems", async () => {
  await addWork({ instructions: question });
  await addSheet();
  assert.partialDeepStrictEqual(await waitsIn(await copyCourse(["practice"])), [{ reason: "deleted" }]);
});

test("last term's date opens no material in a copy or an import", async () => {
  await addMaterial({ availableFrom: inHours(1) });
  await addSheet();
  await wait(2);
  const exported = await exportedFile(built.test, built.people.instructor.token, courseId);
  const copyId = await copyCourse(["practice", "materials"]);
  await newCourse();
  await importsInto(built).apply(await importsInto(built).preview(exported), {});
  for (const id of [copyId, courseId])
    assert.partialDeepStrictEqual(await waitsIn(id), [{ reason: "material", until: null }]);
});

test("a problem that a quiz has asked stays hidden after the student's last attempt", async () => {
  const { itemId } = await buildItem(built, { ...numberQuestion(7), text: question });
  await addSheet();
  await buildAttempt(built, await buildQuiz(built, [{ itemId }], { closesAt: inHours(1), attemptsMax: 1 }));
  assert.equal(await isOpen(), false);
  await wait(2);
  assert.equal(await isOpen(), true);
});

test("releasing the results of a quiz that others can still take opens no sheet", async () => {
  const { quizId } = await takenQuiz({ closesAt: null });
  await addSheet({ activityId: quizId });
  await call("quizzes.releaseResults", { quizId, released: true });
  assert.partialDeepStrictEqual(await waitsIn(), [{ reason: "closing", until: null }]);
});
