import { courseParts } from "#contributions/parts.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { GradesTables } from "./tables.ts";

/** Columns that instructors fill in by hand. Other slices answer for their own. */
export const gradeParts = courseParts(async (database, courseId) => {
  const column = await tablesOf<GradesTables>(database)
    .selectFrom("grade_columns")
    .select("id")
    .where("course_id", "=", courseId)
    .where("assignment_id", "is", null)
    .where("posted", "=", true)
    .limit(1)
    .executeTakeFirst();
  return { grades: column !== undefined };
});
