/** The versions of an activity's rubric. At most one is current, and at most one is proposed or being applied. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { bestOf } from "../rubric.ts";
import type { GradingTables, RubricRow } from "../tables.ts";

const tables = (database: Database) => tablesOf<GradingTables>(database);

/** A query for versions of rubrics. */
export const selectRubrics = (database: Database) =>
  tables(database).selectFrom("rubric_versions").selectAll();

interface RubricsInForce {
  readonly current: RubricRow | null;
  readonly next: RubricRow | null;
}

/** The current rubric, and the one that is proposed or being applied. */
export async function rubricsInForce(database: Database, activityId: string): Promise<RubricsInForce> {
  const rows = await selectRubrics(database)
    .where("activity_id", "=", activityId)
    .where("state", "!=", "past")
    .execute();
  return {
    current: rows.find(({ state }) => state === "current") ?? null,
    next: rows.find(({ state }) => state !== "current") ?? null,
  };
}

/** The current rubric, or null if grading goes by points. */
export async function currentRubric(database: Database, activityId: string): Promise<RubricRow | null> {
  const { current } = await rubricsInForce(database, activityId);
  return current === null || current.criteria.length === 0 ? null : current;
}

/** Stores the next version as a proposal, in place of any earlier proposal. */
export async function proposeRubric(
  tx: Database,
  rubric: Omit<RubricRow, "version" | "state" | "grades_done" | "applied_at">,
): Promise<RubricRow> {
  const latest = await selectRubrics(tx)
    .where("activity_id", "=", rubric.activity_id)
    .orderBy("version", "desc")
    .limit(1)
    .executeTakeFirst();
  if (latest?.state === "proposed") await updateRubric(tx, latest, { state: "past" });
  const version = (latest?.version ?? 0) + 1;
  const row: RubricRow = { ...rubric, version, state: "proposed", grades_done: 0, applied_at: null };
  await tables(tx).insertInto("rubric_versions").values(row).execute();
  return row;
}

/** Puts a version in the place of the current one. That one is kept, so that its grades stay readable. */
export async function adoptRubric(tx: Database, row: RubricRow, now: number): Promise<RubricRow> {
  const { current } = await rubricsInForce(tx, row.activity_id);
  if (current !== null) await updateRubric(tx, current, { state: "past" });
  return updateRubric(tx, row, { state: "current", applied_at: now, grades_done: row.grades });
}

/** Saves the state or the progress of a version, and returns the new row. Its criteria never change. */
export async function updateRubric(
  tx: Database,
  row: RubricRow,
  changes: Partial<Pick<RubricRow, "state" | "grades_done" | "applied_at">>,
): Promise<RubricRow> {
  await tables(tx)
    .updateTable("rubric_versions")
    .set(changes)
    .where("activity_id", "=", row.activity_id)
    .where("version", "=", row.version)
    .execute();
  return { ...row, ...changes };
}

/** Deletes all versions, for an activity that is deleted for good. */
export async function dropRubrics(tx: Database, activityId: string): Promise<void> {
  await tables(tx).deleteFrom("rubric_versions").where("activity_id", "=", activityId).execute();
}

/** Refuses unless `seen` is the version of the newest rubric, current or proposed. */
export function requireRubricVersion({ current, next }: RubricsInForce, seen: number): void {
  const version = next?.version ?? current?.version ?? 0;
  if (version !== seen)
    throw new Refusal(
      "stale_version",
      `Someone changed the rubric in the meantime. Check the latest version (${version}), then try again.`,
      { kind: "conflict" },
    );
}

/** Refuses while grades are moving to another rubric, because a new one could be missed. */
export function refuseWhileApplying({ next }: RubricsInForce): void {
  if (next?.state === "applying")
    throw new Refusal(
      "rubric_changing",
      `The rubric is being changed: ${next.grades_done} of ${next.grades} grades are updated. Try again in a moment.`,
      { kind: "conflict" },
    );
}

/** The proposal with the version that was `seen`. Refuses if there is none or another one. */
export async function requireProposal(
  database: Database,
  activityId: string,
  seen: number,
): Promise<RubricRow> {
  const rubrics = await rubricsInForce(database, activityId);
  refuseWhileApplying(rubrics);
  if (rubrics.next === null)
    throw new Refusal("no_proposal", "There is no proposed change to this rubric.", {
      kind: "failed_precondition",
    });
  requireRubricVersion(rubrics, seen);
  return rubrics.next;
}

/** Whether a rubric leaves some of the points to tests. A grade then has both parts. */
export const addsToTests = (rubric: RubricRow | null) =>
  rubric !== null && rubric.criteria.length > 0 && bestOf(rubric.criteria) < rubric.points_max_hundredths;
