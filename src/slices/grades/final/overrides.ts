/** Course grades that an instructor has set instead of the calculated ones. */
import type { Kysely } from "kysely";
import type { CourseGrade } from "#shared/grade-totals/schema.ts";
import type { GradesTables } from "../tables.ts";

/** The overrides of these students, by student. */
export async function overridesOf(db: Kysely<GradesTables>, courseId: string, studentIds: readonly string[]) {
  const all = db.selectFrom("total_overrides").selectAll().where("course_id", "=", courseId);
  // A course has few overrides, so we usually load them all. For one student we filter, so that their page doesn't depend on
  // other students' rows.
  const rows = await all
    .$if(studentIds.length === 1, (own) => own.where("student_id", "in", studentIds))
    .execute();
  return new Map(rows.map((row) => [row.student_id, row]));
}

/** A stored grade for the API. */
export function gradeIn({
  percent,
  letter,
}: Pick<GradesTables["total_overrides"], "percent" | "letter">): CourseGrade {
  return { percent: percent === null ? null : percent / 100, letter };
}
