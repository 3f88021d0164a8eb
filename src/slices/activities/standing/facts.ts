/**
 * The facts of students' work. A kind records them in the transaction that causes them, so that pages read one table.
 * If a change concerns the whole class, they are recorded again in the background, and readers ask the kind until then.
 */

import { isDeepStrictEqual } from "node:util";
import { batchesOf } from "#base/batches.ts";
import type { School } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { restUntilChange, scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { everEnrolledIds, membersBySet } from "#slices/courses/api.ts";
import { anyActivitiesById, setActivity } from "../activity/rows.ts";
import { recordScoreChanges } from "../grade-changes/history.ts";
import type { FactSource } from "../kind.ts";
import { kindOf, kindsOf } from "../kind.ts";
import type { ActivitiesTables, ActivityRow, FactsRow } from "../tables.ts";
import { noFacts } from "./standing.ts";

/** Above this, it's quicker to read the rows of the whole class than to name each owner. */
export const namedOwnersMax = 500;
const ownersPerStep = 200;

const factsTable = (database: Database) => tablesOf<ActivitiesTables>(database).selectFrom("activity_facts");

async function derive(
  database: Database,
  source: FactSource,
  activity: ActivityRow,
  ownerIds: readonly string[],
) {
  const found = await gather([...batchesOf(ownerIds, namedOwnersMax)], (some) =>
    source(database, activity, some),
  );
  return found.flatMap(([owner_id, given]): FactsRow[] => {
    const facts = { ...noFacts, ...given };
    const is_waiting = facts.to_grade > 0 || (facts.hundredths !== null && facts.released_at === null);
    const key = { activity_id: activity.id, owner_id, course_id: activity.course_id };
    return isDeepStrictEqual(facts, noFacts) ? [] : [{ ...key, is_waiting, ...facts }];
  });
}

/** Call it after every change to what these students, or groups, have done. It only writes what differs. */
export async function recordFacts(
  tx: Database,
  source: FactSource,
  activityId: string,
  ownerIds: Iterable<string>,
): Promise<void> {
  const ids = [...new Set(ownerIds)];
  const activity = ids.length === 0 ? undefined : (await anyActivitiesById(tx, [activityId])).get(activityId);
  if (activity === undefined) return;
  const db = tablesOf<ActivitiesTables>(tx);
  const [rows, derived] = await Promise.all([
    factsTable(tx).selectAll().where("activity_id", "=", activityId).where("owner_id", "in", ids).execute(),
    derive(tx, source, activity, ids),
  ]);
  const stale = new Map(rows.map((row) => [row.owner_id, { ...row }]));
  async function record(row: FactsRow): Promise<void> {
    const { activity_id, owner_id, course_id: _, ...columns } = row;
    const before = stale.get(owner_id);
    stale.delete(owner_id);
    await recordScoreChanges(tx, before ?? null, row);
    if (before === undefined) await db.insertInto("activity_facts").values(row).execute();
    else if (!isDeepStrictEqual(before, row))
      await db
        .updateTable("activity_facts")
        .set(columns)
        .where("activity_id", "=", activity_id)
        .where("owner_id", "=", owner_id)
        .execute();
  }
  await Promise.all(derived.map(record));
  for (const row of stale.values()) await recordScoreChanges(tx, row, null);
  if (stale.size > 0)
    await db
      .deleteFrom("activity_facts")
      .where("activity_id", "=", activityId)
      .where("owner_id", "in", [...stale.keys()])
      .execute();
}

/** Everyone who can have facts in an activity, in order. */
async function ownersOf(database: Database, { id, course_id, group_set_id }: ActivityRow): Promise<string[]> {
  const known = await factsTable(database).select("owner_id").where("activity_id", "=", id).execute();
  const groupIds = group_set_id === null ? [] : (await membersBySet(database, group_set_id)).keys();
  const personIds = await everEnrolledIds(database, course_id);
  return [...new Set([...known.map((row) => row.owner_id), ...groupIds, ...personIds])].sort();
}

type Filter = (query: ReturnType<typeof factsTable>) => ReturnType<typeof factsTable>;

/** The rows of these activities. `filter` saves work, but the result can include rows that it would leave out. */
async function factsWhere(
  { database, slices }: School,
  activities: readonly ActivityRow[],
  { filter, ownerIds }: { readonly filter: Filter; readonly ownerIds?: readonly string[] },
): Promise<FactsRow[]> {
  const current = new Set(activities.flatMap((row) => (row.facts_cursor === null ? row.id : [])));
  const stored = current.size === 0 ? [] : await filter(factsTable(database)).selectAll().execute();
  const derived = await gather(
    activities.filter(({ id }) => !current.has(id)),
    async (activity) => {
      const source = kindOf(slices, activity).facts;
      return source
        ? derive(database, source, activity, ownerIds ?? (await ownersOf(database, activity)))
        : [];
    },
  );
  return [...stored.filter((row) => current.has(row.activity_id)), ...derived];
}

const idsOf = (activities: readonly ActivityRow[]) => activities.map(({ id }) => id);
const courseIdsOf = (activities: readonly ActivityRow[]) => [
  ...new Set(activities.map((row) => row.course_id)),
];

/** The facts of these owners in these activities, and possibly of other owners. */
export function loadFacts(school: School, activities: readonly ActivityRow[], ownerIds: readonly string[]) {
  // A few owners are looked up through the index by owner, so that a classmate's work doesn't make a watched read run again.
  const filter: Filter = (query) =>
    ownerIds.length <= namedOwnersMax && activities.length > 1
      ? query.where("owner_id", "in", ownerIds).where("course_id", "in", courseIdsOf(activities))
      : query
          .where("activity_id", "in", idsOf(activities))
          .$if(ownerIds.length <= namedOwnersMax, (some) => some.where("owner_id", "in", ownerIds));
  return factsWhere(school, ownerIds.length === 0 ? [] : activities, { filter, ownerIds });
}

/** The facts of the students who have submitted these activities with one of these groups, and possibly of others. */
export function factsOfGroups(
  school: School,
  activities: readonly ActivityRow[],
  groupIds: readonly string[],
) {
  const shared = activities.filter((row) => row.group_set_id !== null && groupIds.length > 0);
  return factsWhere(school, shared, {
    filter: (query) => query.where("activity_id", "in", idsOf(shared)).where("group_id", "in", groupIds),
  });
}

/** The facts of everyone in these activities. */
export function factsOfAll(school: School, activities: readonly ActivityRow[]) {
  return factsWhere(school, activities, {
    filter: (query) => query.where("activity_id", "in", idsOf(activities)),
  });
}

/** The facts of the work that staff have to grade or release. */
export async function waitingFacts(school: School, activities: readonly ActivityRow[]) {
  const filter: Filter = (query) =>
    query.where("course_id", "in", courseIdsOf(activities)).where("is_waiting", "=", true);
  return (await factsWhere(school, activities, { filter })).filter((row) => row.is_waiting);
}

/** Whether any student has begun the activity. */
export async function isStarted(
  school: School,
  activity: ActivityRow,
  { withDrafts = false } = {},
): Promise<boolean> {
  const signs = withDrafts ? (["is_started", "is_in_progress"] as const) : (["is_started"] as const);
  const filter: Filter = (query) =>
    query
      .where("activity_id", "=", activity.id)
      .where((row) => row.or(signs.map((sign) => row(sign, "=", true))))
      .limit(1);
  return (await factsWhere(school, [activity], { filter })).some((row) => signs.some((sign) => row[sign]));
}

/** The activities that a student has submitted. Changes for the whole class don't affect that, so the rows are enough. */
export async function submittedActivityIds(
  database: Database,
  courseIds: readonly string[],
  studentId: string,
): Promise<string[]> {
  const rows = await factsTable(database)
    .select("activity_id")
    .where("owner_id", "=", studentId)
    .where("course_id", "in", courseIds)
    .where("is_submitted", "=", true)
    .execute();
  return rows.map((row) => row.activity_id);
}

/** Records the facts of the next few owners of an activity that has a `facts_cursor`. */
export async function recordNextFacts({ database, slices }: School, activity: ActivityRow): Promise<void> {
  const source = kindOf(slices, activity).facts;
  const left = (await ownersOf(database, activity)).filter((id) => id > (activity.facts_cursor ?? ""));
  if (source !== undefined) await recordFacts(database, source, activity.id, left.slice(0, ownersPerStep));
  const facts_cursor = left.length > ownersPerStep ? (left[ownersPerStep - 1] ?? null) : null;
  await setActivity(database, activity.id, { facts_cursor });
}

/** Goes on with one activity whose facts are being recorded again. */
export const recordFactsAgain = scheduleFor<ActivitiesTables>()({
  name: "activities.recordFacts",
  everyMs: 5_000,
  async run({ read, write, services: { slices } }) {
    const next = (database: Database) =>
      tablesOf<ActivitiesTables>(database)
        .selectFrom("activities")
        .selectAll()
        .where("facts_cursor", ">=", "")
        .where("kind", "in", ["", ...kindsOf(slices).keys()])
        .limit(1)
        .executeTakeFirst();
    if ((await read(next)) === undefined) return restUntilChange;
    await write(async ({ tx }) => {
      const activity = await next(tx);
      if (activity !== undefined) await recordNextFacts({ database: tx, slices }, activity);
    });
    return true;
  },
});
