/** Which work a command can affect, and which of it has grades that students may have seen. */

import type { School } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { GradeScope } from "#kernel/contributions/grade-changes.ts";
import { allActivitiesIn } from "../activity/rows.ts";
import { acceptsLateWork, kindOf } from "../kind.ts";
import { factsOfAll } from "../standing/facts.ts";
import type { ActivitiesTables, ActivityRow } from "../tables.ts";
import { hasLateDays } from "./scopes.ts";

/**
 * Returns the work that a scope names (`named`), and everything that it can affect (`all`), including work that shares late days
 * with it.
 */
export async function affectedWork(school: School, scope: GradeScope) {
  const { courseId, activityIds, groupSetId, onlyMakeUps, onlyOtherWork } = scope;
  const takesLateDays = (row: ActivityRow) => row.late_policy !== "none";
  const isNamed = (row: ActivityRow) =>
    (!onlyMakeUps || row.replaces?.rule === "make_up") &&
    (groupSetId ?? row.group_set_id) === row.group_set_id &&
    (activityIds?.some((id) => id === row.id || id === row.parent_id) ?? true);
  const all = await allActivitiesIn(school.database, [courseId]);
  const named = all.filter(isNamed);
  // The named work may have no late policy yet, and get one from the command. Work that replaces other work moves its days too.
  const isShared =
    named.some((row) => row.replaces !== null || acceptsLateWork(kindOf(school.slices, row), row)) &&
    (await hasLateDays(school, courseId));
  return {
    named,
    all: all.filter((row) => (isNamed(row) ? !onlyOtherWork : isShared && takesLateDays(row))),
  };
}

/** The students and groups who have done anything in these activities. */
export async function idsWithWork(school: School, activities: readonly ActivityRow[]): Promise<string[]> {
  return (await factsOfAll(school, activities)).map((row) => row.owner_id);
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
