/** A revision that comes after the due date never gets less than the work earned on time. */

import type { Kysely } from "kysely";
import type { AssignmentsTable, AssignmentsTables, SubmissionsTable } from "../tables.ts";
import { isLate } from "./dates.ts";
import { datesOfWork } from "./extensions.ts";

/** The last grade for an attempt that was on time, by student. Empty unless the latest attempt is late. */
export async function earnedOnTime(
  db: Kysely<AssignmentsTables>,
  assignment: AssignmentsTable,
  work: SubmissionsTable,
): Promise<ReadonlyMap<string, number>> {
  if (work.attempt === 1) return new Map();
  const { dueAt } = await datesOfWork(db, assignment, work);
  const attempts = await db
    .selectFrom("submission_attempts")
    .select(["attempt", "received_at"])
    .where("submission_id", "=", work.id)
    .execute();
  const onTime = attempts.flatMap(({ attempt, received_at }) => (isLate(dueAt, received_at) ? [] : attempt));
  if (onTime.length === 0 || onTime.includes(work.attempt)) return new Map();
  const grades = await db.selectFrom("grades").selectAll().where("submission_id", "=", work.id).execute();
  return new Map(
    grades.flatMap(({ student_id, attempt, raw_hundredths, on_time_hundredths }) => {
      const earned = onTime.includes(attempt) ? raw_hundredths : on_time_hundredths;
      return earned === null ? [] : [[student_id, earned]];
    }),
  );
}
