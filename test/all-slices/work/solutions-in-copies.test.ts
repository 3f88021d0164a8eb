/** Last term's dates and other systems' defaults open no solution in a copy or an import. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { canvasFiles, zipOf } from "#slices/course-import/fixtures.ts";
import { exportedFile, importsInto } from "#slices/course-import/testing/imports.ts";
import {
  addMaterial,
  addWork,
  built,
  call,
  copyCourse,
  courseId,
  inHours,
  inNewCourses,
  isLocked,
  newCourse,
  wait,
} from "./solutions-course.ts";

inNewCourses();

async function importFile(file: Buffer) {
  const { preview, apply } = importsInto(built);
  const { importId } = await apply(await preview(file), {});
  const { items } = await call("course-import.listCourseImportLines", { importId });
  return (title: string) => {
    const line = items.find((each) => each.title === title);
    return { id: line?.path?.split("/").at(-1) ?? "", notes: String(line?.notes) };
  };
}

const stateOf = async (materialId: string) => (await call("materials.getMaterial", { materialId })).state;

test("what a date has published waits again in a copy or an import, also after edits", async () => {
  const { materialId } = await call("materials.createPage", { courseId, title: "Key", published: false });
  await call("materials.setMaterialRelease", { materialId, version: 1, publishAt: inHours(1) });
  await wait(2);
  await call("materials.updateMaterial", { materialId, version: 2, description: "Week 1" });
  const edited = await call("materials.setMaterialRelease", { materialId, version: 3 });
  assert.partialDeepStrictEqual(edited, { state: "published", release: { publishAt: null } });
  const { notes } = await call("courses.previewCourseCopy", { courseId });
  assert.deepEqual(notes, [{ kind: "opens_on_date", title: "Key" }]);
  for (const [state, shiftDays] of Object.entries({ draft: 0, scheduled: 140 })) {
    const { course } = await call("courses.copyCourse", { courseId, code: state, term: "Spring", shiftDays });
    await built.test.kernel.settle();
    const contents = await call("materials.getCourseContents", { courseId: course?.courseId ?? "" });
    assert.match(JSON.stringify(contents), new RegExp(`"state":"${state}"`));
  }
  const exported = await exportedFile(built.test, built.people.instructor.token, courseId);
  await newCourse();
  const imported = (await importFile(exported))("Key");
  assert.equal(await stateOf(imported.id), "draft");
  assert.match(imported.notes, /a draft/);
});

test("old dates in Canvas open nothing, and keys wait until their quiz closes", async () => {
  const lineOf = await importFile(
    await zipOf({
      ...canvasFiles,
      "wiki_content/tides.html":
        '<html><head><meta name="publish_at" content="2020-02-01T00:00:00"/></head><body>6:10</body></html>',
      "essay/log.html": '<a href="$IMS-CC-FILEBASE$/solutions.txt">The paper</a>',
      "essay/assignment_settings.xml": `<assignment><unlock_at>2020-01-01T00:00:00</unlock_at>
      <due_at>2020-01-02T00:00:00</due_at><lock_at>2020-01-03T00:00:00</lock_at></assignment>`,
      "quiz/assessment_meta.xml": "<quiz><show_correct_answers>true</show_correct_answers></quiz>",
    }),
  );
  for (const { id, notes } of ["Tides", "solutions.txt"].map(lineOf)) {
    assert.equal(await stateOf(id), "draft");
    assert.match(notes, /a draft/);
  }
  assert(await isLocked(await addMaterial({ after: [{ kind: "work_over", id: lineOf("Tide log").id }] })));
  const quiz = lineOf("Tide quiz");
  assert.partialDeepStrictEqual(await call("quizzes.getQuiz", { quizId: quiz.id }), {
    settings: { reviewSolutions: "after_close" },
  });
  assert.match(quiz.notes, /after it closes/);
});

/** Two labs with the same report, and a solution that waits for the first. Lab B has longer. */
async function addLabs() {
  const labA = await addWork({ title: "Lab A", instructions: "Weigh the leaf." });
  const duplicate = async (title: string, hours: number) => {
    const { activityId } = await call("activities.duplicateActivity", { activityId: labA, title });
    const dates = { dueAt: inHours(hours), closesAt: inHours(hours) };
    await call("activities.updateActivity", { activityId, published: true, ...dates });
    return activityId;
  };
  return { labA, duplicate, labB: await duplicate("Lab B", 5) };
}

const idsByTitle = async (id: string) =>
  Object.fromEntries(
    (await call("activities.listActivities", { courseId: id })).items.map((each) => [
      each.title,
      each.activityId,
    ]),
  );

/** What a new solution to this work says that it waits for. */
async function awaitedIn(id: string, title: string) {
  const { materialId } = await call("materials.createPage", { courseId: id, title: "Key", published: true });
  const after = [{ kind: "work_over", id: (await idsByTitle(id))[title] ?? "" }];
  await call("materials.setMaterialRelease", { materialId, version: 1, after });
  const { items } = await call("materials.getCourseContents", { courseId: id });
  return JSON.stringify(items.find((each) => each.materialId === materialId)?.waitsFor);
}

test("duplicates still belong together in an import, and when they're copied one by one", async () => {
  const { labA, labB } = await addLabs();
  const exported = await exportedFile(built.test, built.people.instructor.token, courseId);
  await newCourse();
  await importFile(exported);
  assert.match(await awaitedIn(courseId, "Lab A"), /Lab B/);
  await newCourse();
  for (const from of [labA, labB]) {
    const { activityId } = await call("activities.copyActivity", { activityId: from, toCourseId: courseId });
    await call("activities.updateActivity", { activityId, published: true });
  }
  assert.match(await awaitedIn(courseId, "Lab A"), /Lab B/);
});

test("they also do in a copy of the course, if their original is in the trash", async () => {
  const { labA, duplicate } = await addLabs();
  await duplicate("Lab C", 9);
  await call("activities.deleteActivity", { activityId: labA });
  assert.match(await awaitedIn(await copyCourse(["outline", "assignments"]), "Lab B"), /Lab C/);
});

test("a copied announcement waits for its new date, or for someone to choose one", async () => {
  await call("courses.postAnnouncement", { courseId, title: "The solution" });
  await wait(1);
  for (const shiftDays of [0, 7]) {
    const input = { courseId, code: `N-${shiftDays}`, term: "Spring", shiftDays, choices: ["announcements"] };
    const copy = { courseId: (await call("courses.copyCourse", input)).course?.courseId ?? "" };
    await built.test.kernel.settle();
    await call("courses.publishCourse", copy);
    const postedAfter = async (hours: number) => {
      built.test.clock.skipTo(inHours(hours));
      await built.test.kernel.settle();
      return (await call("courses.listAnnouncements", copy)).items.length;
    };
    assert.equal(await postedAfter(1), 0);
    if (shiftDays > 0) assert.equal(await postedAfter(7 * 24), 1);
  }
});
