/** Which work a command can affect, and which of it has grades that students may have seen. */

import type { School } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { GradeScope } from "#kernel/declare/grade-changes.ts";
import { allActivitiesIn } from "../activity/rows.ts";
import { kindsOf } from "../kind.ts";
import type { ActivitiesTables, ActivityRow } from "../tables.ts";
import { hasLateDays } from "./scopes.ts";

/** The work in a scope, and all that shares late days with it. */
export async function affectedWork(school: School, scope: GradeScope): Promise<ActivityRow[]> {
  const { courseId, activityIds, groupSetId, onlyOtherWork } = scope;
  const kinds = kindsOf(school.slices);
  const takesLateDays = (row: ActivityRow) => kinds.get(row.kind)?.lateWork !== undefined;
  const isNamed = (row: ActivityRow) =>
    (groupSetId ?? row.group_set_id) === row.group_set_id &&
    (activityIds?.some((id) => id === row.id || id === row.parent_id) ?? true);
  const all = await allActivitiesIn(school.database, [courseId]);
  const isShared = all.filter(isNamed).some(takesLateDays) && (await hasLateDays(school, courseId));
  return all.filter((row) => (isNamed(row) ? !onlyOtherWork : isShared && takesLateDays(row)));
}

/** Those of these activities in which any student's grade is released, or will be when their time is up. */
export async function idsWithReleasedGrades(database: Database, ids: readonly string[]): Promise<string[]> {
  if (ids.length === 0) return [];
  const rows = await tablesOf<ActivitiesTables>(database)
    .selectFrom("activities")
    .select("id")
    .where("id", "in", ids)
    .where(({ exists, selectFrom }) =>
      exists(
        selectFrom("activity_facts")
          .select("owner_id")
          .whereRef("activity_id", "=", "activities.id")
          .where((row) =>
            row("activity_facts.released_at", "is not", null).or("partial_hundredths", "is not", null),
          ),
      ),
    )
    .execute();
  return rows.map(({ id }) => id);
}
