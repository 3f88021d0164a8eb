/** A course has one syllabus. Students find it once it's published, and it travels with the course. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { exportedFile, importsInto } from "#slices/course-import/testing/imports.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { built, call, courseId, inNewCourses, newCourse, upload } from "./solutions-course.ts";

inNewCourses();

async function syllabus(as: Persona = "instructor", id = courseId): Promise<string[]> {
  const { items } = await call("materials.getCourseContents", { courseId: id, onlySyllabus: true }, as);
  return items.map(({ title }) => title);
}

const add = async (title: string, published = true) =>
  call("materials.courseMaterialUpload", {
    courseId,
    title,
    published,
    isSyllabus: true,
    uploadId: await upload(),
  });

test("a new syllabus replaces the old one, also a removed one, and students only get it when it's published", async () => {
  const old = await add("Old");
  await call("materials.removeMaterial", { materialId: old.materialId });
  await add("Draft", false);
  const { materialId, version } = await call("materials.restoreMaterial", { materialId: old.materialId });
  assert.deepEqual([await syllabus(), await syllabus("student")], [["Draft"], []]);
  await call("materials.updateMaterial", { materialId, version, isSyllabus: true });
  assert.deepEqual([await syllabus(), await syllabus("student")], [["Old"], ["Old"]]);
});

test("a copy and an export keep the syllabus, but an import doesn't replace a course's own", async () => {
  await add("Plan");
  const { course } = await call("courses.copyCourse", { courseId, code: "COPY", term: "Spring" });
  await built.test.kernel.settle();
  assert.deepEqual(await syllabus("instructor", course?.courseId), ["Plan"]);
  const exported = await exportedFile(built.test, built.people.instructor.token, courseId);
  for (const title of ["Plan", "Own"]) {
    await newCourse();
    if (title === "Own") await add(title);
    const { preview, apply } = importsInto(built);
    await apply(await preview(exported), {});
    assert.deepEqual(await syllabus(), [title]);
  }
});
