/** Solutions stay closed until their work is over for everyone, even for a kind of work that has never heard of them. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { afterClosingMs } from "#kernel/access/result-hold.ts";
import { exportedFile, importsInto } from "#slices/course-import/testing/imports.ts";
import { numberQuestion } from "#slices/games/fixtures.ts";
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
  wait,
  waitsIn,
} from "./solutions-course.ts";

inNewCourses();

test("a trial kind of work keeps a sheet closed while it accepts late work, until an instructor shows it", async () => {
  const id = "01900000-0000-7000-8000-000000000001";
  await built.test.must(built.people.instructor.token, "posters.setPoster", {
    courseId,
    id,
    title: "Poster",
    points: 5,
  });
  await call("activities.updateActivity", { activityId: id, dueAt: inHours(1) });
  const sheetId = await addSheet({ activityId: id });
  await wait(2);
  for (const who of ["student", "classmate"] as const) {
    assert.equal(await isOpen(), false);
    await call("grades.setGradeCells", {
      courseId,
      cells: [{ columnId: id, studentId: built.people[who].id, points: 3, excused: false, version: 1 }],
    });
  }
  assert.equal(await isOpen(), false);
  await confirm(sheetId, { activityId: id, isReleased: true });
  assert.equal(await isOpen(), true);
});

for (const isHomework of [false, true])
  test(`the file of ${isHomework ? "handwritten homework" : "a paper exam"} is noticed`, async () => {
    const text = file.replace("The exam: ", "");
    const { examId } = await buildPaperExam(built.test, built.people.instructor.token, {
      courseId,
      isHomework,
      text,
    });
    const sheet = await call("problems.getSheet", { sheetId: await addSheet() });
    assert.equal(sheet.gradedWork[0]?.activityId, examId);
    assert.equal(await isOpen(), false);
  });

test("late work keeps a sheet closed, and only an instructor can choose otherwise, for this course alone", async () => {
  const activityId = await addWork({ untilAt: null });
  const sheetId = await addSheet({ activityId });
  await wait(2);
  assert.deepEqual(await waitsIn(), [{ reason: "closing", title: "Homework", until: null }]);
  for (const change of [{ activityId, isReleased: true }, {}])
    await assert.rejects(confirm(sheetId, change, "assistant"), { code: "forbidden" });
  await confirm(sheetId, { activityId, isReleased: true });
  assert.equal(await isOpen(), true);
  assert.equal((await waitsIn(await copyCourse(["practice", "assignments"])))?.length, 1);
});

test("it waits for an extension, a duplicate with the same task, and copies with last term's dates", async () => {
  const activityId = await addWork({ instructions: "Solve sheet 1." });
  await addSheet({ activityId });
  const dates = { dueAt: inHours(3), closesAt: inHours(3) };
  await call("activities.setExtension", {
    courseId,
    activityId,
    studentId: built.people.classmate.id,
    ...dates,
  });
  await wait(2);
  assert.partialDeepStrictEqual(await waitsIn(), [{ until: dates.closesAt + afterClosingMs }]);
  await wait(2);
  assert.equal(await isOpen(), true);
  const exported = await exportedFile(built.test, built.people.instructor.token, courseId);
  assert.partialDeepStrictEqual(await waitsIn(await copyCourse(["practice", "assignments"])), [
    { until: null },
  ]);

  const { activityId: assignmentId } = await call("activities.duplicateActivity", { activityId });
  assert.equal(await isOpen(), false);
  await call("assignments.updateAssignment", { assignmentId, version: 1, instructions: "Solve sheet 2." });
  assert.equal(await isOpen(), true);

  await newCourse();
  await importsInto(built).apply(await importsInto(built).preview(exported), {});
  assert.partialDeepStrictEqual(await waitsIn(), [{ reason: "closing", until: null }]);
});

test("deleting work or a material opens nothing that waits for it", async () => {
  const activityId = await addWork({ instructions: question });
  await addSheet();
  const first = await addMaterial({ after: [{ kind: "assignment", id: activityId }] }, "A hint");
  const second = await addMaterial({ after: [{ kind: "material", id: first }] }, "The answer");
  await call("activities.deleteActivity", { activityId });
  await wait(2);
  assert.deepEqual([await isOpen(), await isLocked(first)], [false, true]);
  await call("materials.removeMaterial", { materialId: first });
  assert.equal(await isLocked(second), true);
});

test("neither does work that is gone for good", async () => {
  const column = { courseId, title: "Oral exam", pointsMax: 10 };
  const { columnId } = await call("grades.addGradeColumn", column);
  await addSheet({ activityId: columnId });
  const materialId = await addMaterial({ after: [{ kind: "assignment", id: columnId }] }, "The answer");
  await call("grades.removeGradeColumn", { courseId, columnId });
  await built.test.kernel.settle();
  assert.equal(await isOpen(), false);
  await assert.rejects(isLocked(materialId), { code: "not_found" });
});

test("people who can't submit the work get its solution once it's over", async () => {
  const id = await addWork({ assignTo: onlyFor("classmate") });
  const materialId = await addMaterial({ after: [{ kind: "assignment", id }] });
  for (const expected of [true, false]) {
    for (const who of ["student", "observer"] as const)
      assert.equal(await isLocked(materialId, who), expected);
    await wait(2);
  }
});

test("a sheet follows the material that has its solutions, whatever happens to that", async () => {
  const availableFrom = inHours(1);
  const materialId = await addMaterial({ availableFrom }, "## Solution 1\n\nIt's pi.");
  const sheetId = await addSheet();
  await call("problems.addSheetFromMaterial", { courseId, sheetId, materialId });
  await confirm(sheetId);
  assert.equal(await isOpen(), false);
  assert.deepEqual(await waitsIn(), [{ reason: "material", title: "Key", until: availableFrom }]);
  await wait(2);
  assert.equal(await isOpen(), true);
  assert.partialDeepStrictEqual(await waitsIn(await copyCourse(["practice"])), [{ reason: "deleted" }]);
  const exported = await exportedFile(built.test, built.people.instructor.token, courseId);
  await call("materials.removeMaterial", { materialId });
  assert.equal(await isOpen(), false);

  await newCourse();
  await importsInto(built).apply(await importsInto(built).preview(exported), { withoutDates: true });
  assert.partialDeepStrictEqual(await waitsIn(), [{ reason: "material", title: "Key" }]);
});

test("so does a sheet that only has the same file as a locked material", async () => {
  const materialId = await addMaterial({ availableFrom: inHours(1) });
  await addSheet();
  assert.equal(await isOpen(), false);
  await call("materials.removeMaterial", { materialId });
  assert.equal(await isOpen(), false);
});

test("a quiz's keys wait for a duplicate with its questions, unless they are released", async () => {
  const { itemId } = await buildItem(built, numberQuestion(7));
  const quizId = await buildQuiz(built, [{ itemId }], { closesAt: inHours(1) });
  const attemptId = await buildAttempt(built, quizId);
  const { activityId } = await call("activities.duplicateActivity", { activityId: quizId });
  await call("activities.updateActivity", {
    activityId,
    published: true,
    closesAt: inHours(3),
    assignTo: onlyFor("classmate"),
    replaces: null,
  });
  const showsKeys = async () =>
    (await call("quizzes.reviewAttempt", { attemptId }, "student")).showsSolutions;
  await wait(2);
  assert.partialDeepStrictEqual(await call("quizzes.getQuiz", { quizId }), {
    keysWaitFor: { until: inHours(1) + afterClosingMs },
  });
  assert.partialDeepStrictEqual(await call("quizzes.getQuiz", { quizId }, "student"), { keysWaitFor: null });
  for (const released of [true, false]) {
    await call("quizzes.releaseResults", { quizId, released });
    assert.equal(await showsKeys(), released);
  }
  await wait(2);
  assert.equal(await showsKeys(), true);
});

test("a quiz in the trash keeps its questions out of practice until it would have closed", async () => {
  const { itemId } = await buildItem(built, numberQuestion(7));
  const activityId = await buildQuiz(built, [{ itemId }], { closesAt: inHours(1) });
  await call("activities.deleteActivity", { activityId });
  for (const availability of ["reserved", "unused"]) {
    assert.partialDeepStrictEqual(await call("practice.listSubjects", { courseId, list: "bank" }), {
      items: [{ availability }],
    });
    await wait(2);
  }
});
