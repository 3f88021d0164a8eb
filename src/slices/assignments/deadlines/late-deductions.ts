/**
 * Late deductions that no longer match the dates. A deduction is fixed when the work is graded. If the due date, an
 * extension or the late policy changes later, this finds the grades that would be different today.
 */

import type { Kysely } from "kysely";
import { courseTimeZone } from "#slices/courses/api.ts";
import { pseudonymKeyOf } from "../grading/pseudonyms.ts";
import type { AssignmentsTable, AssignmentsTables, GradesTable } from "../tables.ts";
import { loadDeadlines } from "./extensions.ts";
import { countedHundredths, latePolicyOf, reductionPercent } from "./late-policy.ts";

export interface OutdatedDeduction {
  readonly grade: GradesTable;
  /** The late deduction by today's dates and policy, in percent. */
  readonly percent: number;
  readonly dueAt: number | null;
  /** The points after the deduction. */
  readonly hundredths: number;
}

/**
 * The grades of an assignment with an outdated late deduction, in a fixed order. None while names are hidden: by moving
 * the due date and counting, graders could find out when each student submitted.
 */
export async function outdatedDeductions(
  db: Kysely<AssignmentsTables>,
  assignment: AssignmentsTable,
): Promise<OutdatedDeduction[]> {
  if ((await pseudonymKeyOf(db, assignment.id)) !== null) return [];
  const rows = await db
    .selectFrom("grades")
    .innerJoin("submissions", "submissions.id", "grades.submission_id")
    .innerJoin("submission_attempts", (join) =>
      join
        .onRef("submission_attempts.submission_id", "=", "grades.submission_id")
        .onRef("submission_attempts.attempt", "=", "grades.attempt"),
    )
    .selectAll("grades")
    .select(["submission_attempts.received_at as receivedAt", "submissions.group_id as groupId"])
    .where("grades.assignment_id", "=", assignment.id)
    .orderBy("grades.submission_id")
    .orderBy("grades.student_id")
    .execute();
  const policy = latePolicyOf(assignment);
  const timeZone = await courseTimeZone(db, assignment.course_id);
  const deadlineOf = await loadDeadlines(db, [assignment]);
  return rows.flatMap(({ receivedAt, groupId, ...grade }) => {
    const { dueAt } = deadlineOf(assignment, groupId ?? grade.student_id).dates;
    const percent = reductionPercent(policy, { dueAt, receivedAt, timeZone });
    if (percent === grade.late_percent || grade.late_waived) return [];
    const hundredths = countedHundredths(grade, percent);
    return [{ grade, percent, dueAt, hundredths }];
  });
}
