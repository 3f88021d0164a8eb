/** An import only goes on while the person who applied it may still do so. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { tablesOf } from "#engines/store/port.ts";
import { assignmentsSlice } from "#slices/assignments/slice.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { findEnrollment } from "#slices/courses/members/enrollments.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { materialsSlice } from "#slices/materials/slice.ts";
import { observersSlice } from "#slices/observers/slice.ts";
import { gradesSlice } from "../slice.ts";
import type { GradeImport } from "./schema.ts";

const slices = [observersSlice, materialsSlice, assignmentsSlice, gradesSlice];

eachCourse("an import of grades stops", slices, (built) => {
  const must = (who: Persona, name: string, input: JsonObject) =>
    built().test.must<GradeImport>(built().people[who].token, name, input);

  /** Applies a file as `who`. Its job only runs after an admin has called `operation`. */
  async function importAfter(who: Persona, operation: string, input: JsonObject): Promise<GradeImport> {
    const {
      test: school,
      course: { courseId },
      people,
    } = built();
    await must(who, "grades.addGradeColumn", { courseId, title: who, pointsMax: 10 });
    const file = Buffer.from(`Email,${who}\n${people.student.email},5`);
    const uploadId = await school.upload(`person:${people[who].id}`, "grades.csv", file);
    const { importId } = await must(who, "grades.uploadGradeImport", { courseId, uploadId });
    await school.kernel.settle();
    await must(who, "grades.applyGradeImport", { importId });
    await must("admin", operation, input);
    await school.kernel.settle();
    return must("admin", "grades.getGradeImport", { importId });
  }

  test("when the person is removed from the course", async () => {
    const { test: school, course, people } = built();
    const { value } = await school.kernel.store.read((db) =>
      findEnrollment(tablesOf(db), course.courseId, people.assistant.id),
    );
    const { state, applied, problem } = await importAfter("assistant", "courses.endEnrollment", {
      enrollmentId: value?.id ?? "",
    });
    assert.deepEqual([state, applied], ["failed", 0]);
    assert.match(problem ?? "", /lost access.*Nothing was imported/);
  });

  test("when the course is archived", async () => {
    const { courseId } = built().course;
    const { state, applied, problem } = await importAfter("instructor", "courses.archiveCourse", {
      courseId,
    });
    assert.deepEqual([state, applied], ["failed", 0]);
    assert.match(problem ?? "", /archived/);
  });
});
