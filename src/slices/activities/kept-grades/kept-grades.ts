/**
 * Grades that an earlier version calculated differently. An update changes no grade, so the old number counts until an instructor
 * accepts the new one, or the work is graded again. `update.ts` finds them.
 */

import { gradeKey } from "#contributions/grades.ts";
import type { Looking } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { setActivity } from "../activity/rows.ts";
import { namedOwnersMax } from "../standing/facts.ts";
import type { ActivitiesTables, ActivityRow, KeptGrade } from "../tables.ts";

const withKeptGrades = (activities: readonly ActivityRow[]) =>
  activities.flatMap((row) => (row.has_kept_grades ? row.id : []));

/** The kept grades in these activities, by `gradeKey`. With `studentIds`, it can leave out those of others. */
export async function loadKeptGrades(
  { database }: Pick<Looking, "database">,
  activities: readonly ActivityRow[],
  studentIds?: readonly string[],
): Promise<Map<string, KeptGrade>> {
  const ids = withKeptGrades(activities);
  if (ids.length === 0) return new Map();
  const rows = await tablesOf<ActivitiesTables>(database)
    .selectFrom("kept_grades")
    .selectAll()
    .where("activity_id", "in", ids)
    .$if(studentIds !== undefined && studentIds.length <= namedOwnersMax, (some) =>
      some.where("student_id", "in", studentIds ?? []),
    )
    .execute();
  return new Map(rows.map((row) => [gradeKey(row.activity_id, row.student_id), row]));
}

/** Lets today's calculation count in these activities. It's safe to repeat. */
export async function dropKeptGrades(tx: Database, activities: readonly ActivityRow[]): Promise<void> {
  for (const id of withKeptGrades(activities)) {
    await tablesOf<ActivitiesTables>(tx).deleteFrom("kept_grades").where("activity_id", "=", id).execute();
    await setActivity(tx, id, { has_kept_grades: false, update_cursor: null });
  }
}
