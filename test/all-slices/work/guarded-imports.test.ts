/** Importing a course and undoing that do nothing that the person couldn't do by hand, and change no grade unseen. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { exportedFile, importsInto } from "#slices/course-import/testing/imports.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import {
  addMaterial,
  addWork,
  built,
  call,
  courseId,
  inHours,
  inNewCourses,
  isLocked,
  newCourse,
  onlyFor,
  wait,
} from "./solutions-course.ts";

inNewCourses();

/** Exports the course, and goes on in a new one. */
async function exportAndMoveOn() {
  const file = await exportedFile(built.test, built.people.instructor.token, courseId);
  await newCourse();
  return file;
}

/** Returns a function that undoes the import. */
async function importAs(who: Persona, file: Buffer) {
  const { preview, apply, undo } = importsInto({ ...built, people: { instructor: built.people[who] } });
  const applied = await apply(await preview(file));
  return () => undo(applied);
}

async function addCategory(category: { title: string; weight: number; dropLowest?: number }) {
  const { version, categories } = (await call("grades.getGradebook", { courseId })).scheme;
  const saved = await call("grades.updateGradingScheme", {
    ...{ courseId, version, method: "weighted", missing: "ignored", letters: [], showsTotal: true },
    categories: [
      ...categories.map(({ categoryId, title, weight }) => ({ categoryId, title, weight })),
      category,
    ],
  });
  return saved.categories.at(-1)?.categoryId ?? "";
}

async function giveGrade(columnId: string, points: number) {
  const cell = { columnId, studentId: built.people.student.id, version: 1, points, excused: false };
  await call("grades.setGradeCells", { courseId, cells: [cell] });
}

const addColumn = async (title: string, settings = {}) =>
  (await call("grades.addGradeColumn", { courseId, title, pointsMax: 10, posted: true, ...settings }))
    .columnId;
const total = async () => (await call("grades.getStudentGrades", { courseId }, "student")).total?.percent;
const listed = async () => (await call("activities.listActivities", { courseId })).items;

for (const who of ["instructor", "assistant"] as const) {
  test(`the ${who}'s undo keeps a category in which older work counts`, async () => {
    await addCategory({ title: "Homework", weight: 80 });
    const file = await exportAndMoveOn();
    const essay = await addColumn("Essay");
    const undo = await importAs(who, file);
    const categoryId = await addCategory({ title: "Exams", weight: 20 });
    await giveGrade(essay, 10);
    await giveGrade(await addColumn("Exam", { categoryId }), 5);
    assert.equal(await total(), 90);
    assert.partialDeepStrictEqual(await undo(), { undo: "done", kept: 1 });
    assert.equal(await total(), 90);
  });

  test(`the ${who}'s undo keeps a make-up that a solution waits for`, async () => {
    await addWork({ title: "Make-up", dueAt: inHours(9), untilAt: inHours(9) });
    const undo = await importAs(who, await exportAndMoveOn());
    const activityId = (await listed())[0]?.activityId ?? "";
    const midterm = await addWork({ title: "Midterm" });
    const key = await addMaterial({ after: [{ kind: "work_over", id: midterm }] });
    const replaces = { rule: "make_up", activityIds: [midterm] };
    await call("activities.updateActivity", { activityId, assignTo: onlyFor("student"), replaces });
    await wait(2);
    await undo();
    assert(await isLocked(key));
  });
}

test("an assistant's undo keeps a page that an instructor has chosen for a running exam", async () => {
  await call("materials.createPage", { courseId, title: "Formulas", published: true });
  const undo = await importAs("assistant", await exportAndMoveOn());
  const pages = async () =>
    (await call("materials.getCourseContents", { courseId })).items.flatMap((each) => each.materialId);
  const assignmentId = await addWork({ acceptsText: true });
  await call("materials.setOpenMaterials", { activityId: assignmentId, materialIds: await pages() });
  await call("assignments.saveDraft", { assignmentId, version: 0, text: "Begun" }, "student");
  assert.partialDeepStrictEqual(await undo(), { undo: "done", kept: 1 });
  assert.equal((await pages()).length, 1);
});

test("an import skips a category that would change totals, and publishes no work that is already missing", async () => {
  await addCategory({ title: "Homework", weight: 80, dropLowest: 1 });
  await addWork({ title: "Last term's" });
  const file = await exportAndMoveOn();
  await wait(2);
  await giveGrade(await addColumn("Essay"), 10);
  await giveGrade(await addColumn("Talk"), 5);
  await importAs("instructor", file);
  assert.equal(await total(), 75);
  assert.equal((await listed()).find(({ title }) => title === "Last term's")?.isPublished, false);
});
