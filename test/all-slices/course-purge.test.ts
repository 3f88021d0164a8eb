/**
 * A course that was deleted for good leaves nothing: no table of any slice refers to it, and no file is kept for it.
 */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { slices } from "#app/slices.ts";
import { dayMs } from "#base/time-units.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { openTestKernel, type TestKernel } from "#kernel/testing.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { buildMatrixSchool } from "./matrix-school.ts";

let kernel: TestKernel;

before(async () => {
  kernel = await openTestKernel({ slices, authenticator: createAuthenticator });
});
after(() => kernel.close());

test("nothing is left of a course 30 days after it was thrown away", async () => {
  const school = await buildMatrixSchool(kernel);
  const input = school.inputs["courses.getCourse"]?.() ?? {};
  const courseId = String(input.courseId);
  assert((await tablesNaming(courseId)).length > 5, "the school has a course with something in it");
  await school.setCourseState("courses.trashCourse");
  kernel.clock.advance(31 * dayMs);
  await kernel.kernel.settle();
  // A copy remembers its original for another 30 days.
  const left = (await tablesNaming(courseId)).filter((table) => table !== "course_copies");
  assert.deepEqual(
    left,
    [],
    "give these tables a `parent`, or drop their files in `purge` of course-life.ts",
  );
});

async function tablesNaming(courseId: string): Promise<string[]> {
  const { value } = await kernel.kernel.store.read(async (database) => {
    const found: string[] = [];
    for (const table of slices.flatMap((slice) => Object.keys(slice.tables)))
      if (await names(database, table, courseId)) found.push(table);
    return found;
  });
  return value;
}

async function names(database: Database, table: string, courseId: string): Promise<boolean> {
  const rows = await tablesOf<Record<string, Record<string, unknown>>>(database)
    .selectFrom(table)
    .selectAll()
    .execute();
  return rows.some((row) => Object.values(row).includes(courseId));
}
