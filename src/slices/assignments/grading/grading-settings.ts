/** Grading settings of an assignment, with the defaults if there is no row. */

import type { Kysely } from "kysely";
import { setHidesNames } from "#slices/activities/api.ts";
import { nextVersion } from "#slices/courses/api.ts";
import { newPseudonymKey, regradeRequestDaysUsual } from "#slices/grading/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import type { AssignmentsTables } from "../tables.ts";
import type { GradingSettings } from "./grading-schema.ts";
import type { AssignmentGradingTable } from "./grading-tables.ts";

type Db = Kysely<AssignmentsTables>;

/** The row of the assignment, or the defaults with version 0. */
export async function gradingRow(
  db: Db,
  assignment: { readonly id: string; readonly course_id: string },
): Promise<AssignmentGradingTable> {
  const row = await db
    .selectFrom("assignment_grading")
    .selectAll()
    .where("assignment_id", "=", assignment.id)
    .executeTakeFirst();
  return (
    row ?? {
      assignment_id: assignment.id,
      course_id: assignment.course_id,
      workflow: "single",
      regrade_request_days: regradeRequestDaysUsual,
      pseudonym_key: null,
      names_shown_at: null,
      names_shown_by: null,
      names_shown_reason: null,
      version: 0,
      updated_by: "",
      updated_at: 0,
    }
  );
}

/** Inserts or updates the row. */
export async function putGradingRow(tx: Db, row: AssignmentGradingTable): Promise<void> {
  const { assignment_id: _key, ...rest } = row;
  await tx
    .insertInto("assignment_grading")
    .values(row)
    .onConflict((conflict) => conflict.column("assignment_id").doUpdateSet(rest))
    .execute();
  await setHidesNames(tx, row.assignment_id, hidesNames(row));
}

export interface Graders {
  readonly first: readonly string[];
  readonly second: readonly string[];
}

/** The first and second graders. If none are named, everyone who teaches the course can grade. */
export async function gradersOf(db: Db, assignmentId: string): Promise<Graders> {
  const rows = await db
    .selectFrom("assignment_graders")
    .select(["place", "grader_id"])
    .where("assignment_id", "=", assignmentId)
    .orderBy("grader_id")
    .execute();
  const at = (place: "first" | "second") =>
    rows.filter((row) => row.place === place).map((row) => row.grader_id);
  return { first: at("first"), second: at("second") };
}

export function hidesNames(row: Pick<AssignmentGradingTable, "pseudonym_key" | "names_shown_at">): boolean {
  return row.pseudonym_key !== null && row.names_shown_at === null;
}

/** The settings for the API. */
export async function gradingSettingsOf(db: Db, row: AssignmentGradingTable): Promise<GradingSettings> {
  const { first, second } = await gradersOf(db, row.assignment_id);
  const people = await peopleByIds(db, [
    ...first,
    ...second,
    ...(row.names_shown_by === null ? [] : [row.names_shown_by]),
  ]);
  const named = (personId: string) => ({ personId, name: people.get(personId)?.name ?? "" });
  return {
    assignmentId: row.assignment_id,
    workflow: row.workflow,
    firstGraders: first.map(named),
    secondGraders: second.map(named),
    regradeRequestDays: row.regrade_request_days,
    hidesNames: hidesNames(row),
    namesShownAt: row.names_shown_at,
    namesShownBy: row.names_shown_by === null ? null : named(row.names_shown_by),
    namesShownReason: row.names_shown_reason ?? "",
    version: row.version,
  };
}

/** Creates the key for pseudonyms of an anonymous assignment. Once names were shown, they stay visible. */
export async function hideNames(
  tx: Db,
  assignment: { readonly id: string; readonly course_id: string },
  {
    by,
    now,
    random,
  }: { readonly by: string; readonly now: number; readonly random: (count: number) => Uint8Array },
): Promise<void> {
  const row = await gradingRow(tx, assignment);
  if (row.pseudonym_key !== null) return;
  await putGradingRow(tx, {
    ...row,
    pseudonym_key: newPseudonymKey(random),
    ...nextVersion(row, by, now),
  });
}

/** Deletes a key for pseudonyms that no one has seen yet. */
export async function giveUpHiding(
  tx: Db,
  assignment: { readonly id: string; readonly course_id: string },
  { by, now }: { readonly by: string; readonly now: number },
): Promise<void> {
  const row = await gradingRow(tx, assignment);
  if (row.pseudonym_key === null) return;
  await putGradingRow(tx, {
    ...row,
    pseudonym_key: null,
    ...nextVersion(row, by, now),
  });
}
