import { courseParts } from "#contributions/parts.ts";
import { tablesOf } from "#engines/store/port.ts";
import { visibleToStudents } from "#slices/materials/api.ts";
import type { AssignmentsTables } from "../tables.ts";

/** Hiding a module hides its assignments, but not their grades. */
export const assignmentParts = courseParts(async (database, courseId) => {
  const published = await tablesOf<AssignmentsTables>(database)
    .selectFrom("assignments")
    .select(["id", "course_id", "published"])
    .where("course_id", "=", courseId)
    .where("published", "=", true)
    .execute();
  const visible = await visibleToStudents(database, published);
  return { assignments: visible.length > 0, grades: published.length > 0 };
});
