/** Loads and saves the rows of activities. What is in the trash is left out, unless a function says otherwise. */

import { present } from "#base/assert.ts";
import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { changedBy, dropAssignTo, nextVersion } from "#slices/courses/api.ts";
import { activityDeleted, activityRemoved } from "../events.ts";
import { activitiesMax } from "../schema.ts";
import { dropFactsJob } from "../standing/drop-facts.ts";
import type { ActivitiesTables, ActivityRow } from "../tables.ts";
import { activitiesTables } from "../tables.ts";

const select = (database: Database) =>
  tablesOf<ActivitiesTables>(database).selectFrom("activities").selectAll();

/** The sort key of a deadline. Activities without one come last. */
export const dueKey = (dueAt: number | null) => dueAt ?? Number.MAX_SAFE_INTEGER;

const byDeadline = (one: ActivityRow, other: ActivityRow) =>
  dueKey(one.due_at ?? one.closes_at) - dueKey(other.due_at ?? other.closes_at) ||
  (one.id < other.id ? -1 : 1);

/** Everything in these courses by deadline, with the trash. A whole class shares this statement. */
export const allActivitiesIn = oncePerSnapshot(async (database, courseIds: readonly string[]) => {
  if (courseIds.length === 0) return [];
  const rows = await select(database)
    .where("course_id", "in", [...new Set(courseIds)].sort())
    .execute();
  return rows.sort(byDeadline);
});

/** The activities of these courses by deadline, drafts included. With `kind`, only those of that kind. */
export async function activitiesIn(
  database: Database,
  courseIds: readonly string[],
  kind?: string,
): Promise<ActivityRow[]> {
  return (await allActivitiesIn(database, courseIds)).filter(
    (row) => row.deleted_at === null && (kind ?? row.kind) === row.kind,
  );
}

/** The activities among `ids`, by id, with the trash. */
export async function anyActivitiesById(
  database: Database,
  ids: readonly string[],
): Promise<Map<string, ActivityRow>> {
  if (ids.length === 0) return new Map();
  return new Map((await rowsById(database, [...new Set(ids)])).map((row) => [row.id, row]));
}

const rowsById = oncePerSnapshot((database, ids: readonly string[]) =>
  select(database).where("id", "in", ids).execute(),
);

/** The activities among `ids`, oldest first. With `kind`, only those of that kind. */
export async function activitiesByIds(
  database: Database,
  ids: readonly string[],
  kind?: string,
): Promise<ActivityRow[]> {
  return [...(await anyActivitiesById(database, ids)).values()]
    .filter((row) => row.deleted_at === null && (kind ?? row.kind) === row.kind)
    .sort((one, other) => (one.id < other.id ? -1 : 1));
}

/** Adds their activities to the rows of a kind's table. Only exports and the like need those `inTrash`. */
export async function withActivities<Row extends { readonly id: string }>(
  database: Database,
  rows: readonly Row[],
  { inTrash = false } = {},
): Promise<(Row & ActivityRow)[]> {
  const activities = await anyActivitiesById(
    database,
    rows.map(({ id }) => id),
  );
  return joinActivities(rows, activities, inTrash);
}

/** The same for activities that are loaded already. */
export function joinActivities<Row extends { readonly id: string }>(
  rows: readonly Row[],
  activities: ReadonlyMap<string, ActivityRow>,
  inTrash = false,
): (Row & ActivityRow)[] {
  return rows.flatMap((row) => {
    const activity = activities.get(row.id);
    return activity !== undefined && (inTrash || activity.deleted_at === null) ? { ...row, ...activity } : [];
  });
}

/** The ids of a course's activities that are in the trash. */
export async function deletedIdsIn(database: Database, courseId: string): Promise<string[]> {
  return (await allActivitiesIn(database, [courseId])).flatMap((row) =>
    row.deleted_at === null ? [] : row.id,
  );
}

type Needed = "id" | "course_id" | "kind" | "title";

/** The row of a new activity: an ungraded draft without dates, unless `given` says more. */
export function newActivity<Given extends Pick<ActivityRow, Needed> & Partial<ActivityRow>>(
  { actor, now }: { readonly actor: Actor; readonly now: number },
  given: Given,
): Omit<Given, keyof ActivityRow> & ActivityRow {
  const usual: Omit<ActivityRow, Needed> = {
    parent_id: null,
    published: false,
    module_id: null,
    place: 0,
    opens_at: null,
    due_at: null,
    closes_at: null,
    ended_at: null,
    due_after_ms: null,
    time_limit_minutes: null,
    group_set_id: null,
    is_exam: false,
    open_materials: null,
    hides_names: false,
    graded: false,
    points_max_hundredths: 0,
    category_id: null,
    late_policy: "none",
    late_unit: "percent_of_grade",
    late_percent: 0,
    late_hundredths: 0,
    late_floor_percent: 0,
    counted_attempt: "best",
    in_total: true,
    replaces: null,
    duplicate_of_id: null,
    first_id: null,
    copied_at: null,
    earlier_hashes: null,
    reopened_at: null,
    trash_periods: null,
    posted: true,
    grade_release: "after_submit",
    released_at: null,
    facts_cursor: null,
    deleted_at: null,
    ...nextVersion({ version: 0 }, changedBy(actor), now),
  };
  return { ...usual, ...given };
}

type AnyTables = Record<string, Record<string, unknown>>;

/** Separates the activity's columns from those of the kind's table. */
function split(columns: object) {
  const isCommon = ([name]: [string, unknown]) => name in activitiesTables.activities.columns;
  const entries = Object.entries(columns);
  return {
    common: Object.fromEntries(entries.filter(isCommon)),
    own: Object.fromEntries(entries.filter((each) => !isCommon(each))),
  };
}

/** Stores a new activity. Its other columns go into the kind's `table`. Refuses if the course is full. */
export async function insertActivity(tx: Database, row: ActivityRow, table?: string): Promise<void> {
  const db = tablesOf<AnyTables>(tx);
  const { id, course_id } = row;
  const last = db.selectFrom("activities").select("id").where("course_id", "=", course_id);
  if (
    (
      await last
        .limit(1)
        .offset(activitiesMax - 1)
        .execute()
    ).length > 0
  )
    throw new Refusal(
      "failed_precondition",
      `A course can have at most ${activitiesMax} activities, with those in its trash.`,
    );
  const { common, own } = split(row);
  await db.insertInto("activities").values(common).execute();
  if (table !== undefined)
    await db
      .insertInto(table)
      .values({ ...own, id, course_id })
      .execute();
}

/** Saves columns without a new version, for what no form edits. Those that the activity doesn't have go into `table`. */
export async function setActivity<Columns extends Partial<ActivityRow>>(
  tx: Database,
  id: string,
  columns: Columns,
  table?: string,
): Promise<void> {
  const { common, own } = split(columns);
  for (const [name, changes] of [
    ["activities", common],
    [table, own],
  ] as const)
    if (name !== undefined && Object.keys(changes).length > 0)
      await tablesOf<AnyTables>(tx).updateTable(name).set(changes).where("id", "=", id).execute();
}

/** Saves `changes` as the next version, and returns the new row. Grades follow a change of the points. */
export async function saveActivity<Row extends ActivityRow>(
  { tx, actor, now }: { readonly tx: Database; readonly actor: Actor; readonly now: number },
  row: Row,
  changes: Partial<NoInfer<Row>>,
  table?: string,
): Promise<Row> {
  const columns = { ...changes, ...nextVersion(row, changedBy(actor), now) };
  await setActivity(tx, row.id, columns, table);
  const saved = { ...row, ...columns };
  if (saved.graded === row.graded && saved.points_max_hundredths === row.points_max_hundredths) return saved;
  await recordAllFacts(tx, row.id);
  return { ...saved, facts_cursor: "" };
}

/** Hides or shows the names in an activity and in what belongs to it. */
export async function setHidesNames(tx: Database, id: string, hides_names: boolean): Promise<void> {
  const update = tablesOf<ActivitiesTables>(tx).updateTable("activities").set({ hides_names });
  await update.where("id", "=", id).execute();
  await update.where("parent_id", "=", id).execute();
  // The work of former members of groups only waits for a grader once names are shown.
  await update.set({ facts_cursor: "" }).where("id", "=", id).where("group_set_id", "is not", null).execute();
}

/** Takes an activity out of the trash, with the parts that went there with it. A part that was deleted on its own stays. */
export async function restoreFromTrash(tx: Database, row: ActivityRow, now: number): Promise<void> {
  const from = present(row.deleted_at, "the activity is in the trash");
  const parts = await tablesOf<ActivitiesTables>(tx)
    .selectFrom("activities")
    .select(["id", "trash_periods"])
    .where("parent_id", "=", row.id)
    .where("deleted_at", "=", from)
    .execute();
  for (const { id, trash_periods } of [row, ...parts])
    await setActivity(tx, id, {
      deleted_at: null,
      trash_periods: [...(trash_periods ?? []), { from, until: now }],
    });
}

/** Deletes an activity for good, with its row in `table`, its extensions and "Assign to". The caller deletes any work. */
export async function removeActivity(
  { tx, now, emit, enqueue }: Omit<Step<never>, "tx"> & { readonly tx: Database },
  { id, course_id: courseId }: Pick<ActivityRow, "id" | "course_id">,
  table?: string,
): Promise<void> {
  const db = tablesOf<AnyTables>(tx);
  await db.updateTable("activities").set({ deleted_at: now }).where("parent_id", "=", id).execute();
  for (const name of table === undefined ? ["activities"] : ["activities", table])
    await db.deleteFrom(name).where("id", "=", id).execute();
  await db.deleteFrom("extensions").where("course_id", "=", courseId).where("scope_id", "=", id).execute();
  await dropAssignTo(tx, id);
  if (
    (
      await db
        .selectFrom("activity_facts")
        .select("owner_id")
        .where("activity_id", "=", id)
        .limit(1)
        .execute()
    ).length > 0
  )
    await enqueue(dropFactsJob, { activityId: id });
  emit(activityRemoved, { activityId: id, courseId });
}

/** Moves an activity to the trash, with what belongs to it. */
export async function moveToTrash(
  { tx, now, emit }: Pick<Step<never>, "now" | "emit"> & { readonly tx: Database },
  row: ActivityRow,
): Promise<void> {
  const update = tablesOf<ActivitiesTables>(tx).updateTable("activities").set({ deleted_at: now });
  await update.where("id", "=", row.id).execute();
  await update.where("parent_id", "=", row.id).where("deleted_at", "is", null).execute();
  emit(activityDeleted, { activityId: row.id, courseId: row.course_id });
}

/** Call it after a change that can concern every student, such as new points. It takes effect immediately. */
export async function recordAllFacts(tx: Database, activityId: string): Promise<void> {
  await setActivity(tx, activityId, { facts_cursor: "" });
}
