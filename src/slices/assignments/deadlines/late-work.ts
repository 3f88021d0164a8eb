/** What late days need to know about assignments. With them, the deduction follows today's dates, not those at grading. */
import { gradeKey } from "#contributions/grades.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { ActivityKind, Standing } from "#slices/activities/api.ts";
import { courseTimeZone } from "#slices/courses/api.ts";
import { workThatCounts } from "../submissions/belonging.ts";
import type { AssignmentsTables, GradesTable } from "../tables.ts";
import { countedHundredths, latePolicyOf, percentForDays, startedDaysLate } from "./late-policy.ts";

export const lateAssignments: NonNullable<ActivityKind["lateWork"]> = async (
  database,
  courseId,
  studentIds,
) => {
  const db = tablesOf<AssignmentsTables>(database);
  const rows = await db
    .selectFrom("assignments")
    .select(["id", "late_policy", "late_percent", "late_floor_percent"])
    .where("course_id", "=", courseId)
    .where("late_policy", "<>", "none")
    .execute();
  const policies = new Map(rows.map((row) => [row.id, latePolicyOf(row)]));
  const counted = await workThatCounts(db, { assignments: [...policies.keys()], studentIds });
  const timeZone = await courseTimeZone(database, courseId);
  return (assignmentId, studentId, { lateAfter: dueAt, submittedAt, hundredths, isOverride }) => {
    const policy = policies.get(assignmentId);
    if (policy === undefined) return null;
    const given = counted.get(gradeKey(assignmentId, studentId))?.grade ?? null;
    const grade = hundredths === null || isOverride ? null : given;
    const daysAt = (receivedAt: number | null) =>
      receivedAt === null || grade?.late_waived ? 0 : startedDaysLate({ dueAt, receivedAt, timeZone });
    const days = daysAt(submittedAt);
    return {
      days,
      percentAfter: (lateDays) => percentForDays(policy, days - lateDays),
      // The grade can be for an earlier attempt than the latest.
      hundredthsAfter: (lateDays) =>
        grade && countedHundredths(grade, percentForDays(policy, daysAt(grade.receivedAt) - lateDays)),
    };
  };
};

/** A grade as it counts for the student whose standing this is. */
export function afterLateDays(
  grade: GradesTable,
  { lateDays, hundredths, isOverride, lateAfter }: Standing,
): GradesTable {
  if (lateDays === null || hundredths === null || isOverride) return grade;
  const late_percent = hundredths < grade.raw_hundredths ? lateDays.percent : 0;
  return {
    ...grade,
    points_hundredths: hundredths,
    late_percent,
    late_due_at: late_percent === 0 ? null : lateAfter,
  };
}
