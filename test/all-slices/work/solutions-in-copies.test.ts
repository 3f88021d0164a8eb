/** Last term's dates and other systems' defaults open no solution in a copy or an import. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { canvasFiles, zipOf } from "#slices/course-import/fixtures.ts";
import { exportedFile, importsInto } from "#slices/course-import/testing/imports.ts";
import {
  addMaterial,
  built,
  call,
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
