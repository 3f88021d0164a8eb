/** Merges of two accounts of one person: the records, and who can be merged with whom. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { foldText } from "#base/folding.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { JobType } from "#kernel/declare/job.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { jobAbout, jobField } from "#kernel/jobs/progress.ts";
import { findPerson } from "../people/people.ts";
import { idField, Person } from "../schema.ts";
import { MergedShare } from "../stored-values.ts";
import type { IdentityTables, PersonMergesTable } from "../tables.ts";
import { isBeingErased } from "./erasures.ts";

type Db = Kysely<IdentityTables>;

/** `sweep`: a second run for what was on its way to the old account during the merge. */
export const mergePeopleType: JobType<{ mergeId: string; sweep: boolean }> = {
  name: "identity.mergePeople",
};

export const mergePair = {
  fromId: idField.meta({ description: "The account that is removed." }),
  intoId: idField.meta({ description: "The account that is kept." }),
};

const count = z.int().nonnegative();

export const PersonMerge = z
  .object({
    id: z.string(),
    fromId: z.string(),
    fromName: z.string(),
    into: Person,
    state: z.enum(["running", "done"]).meta({ id: "PersonMergeState" }),
    slicesDone: count.meta({ description: "The number of areas processed so far." }),
    slicesTotal: count,
    shares: z.array(MergedShare),
    askedAt: z.int(),
    endedAt: z.int().nullable(),
    job: jobField,
  })
  .meta({ id: "PersonMerge" });

export type Share = z.output<typeof PersonMerge>["shares"][number];

export const mergeRefusals = {
  same_account: "invalid_input",
  own_account: "failed_precondition",
  already_merged: "failed_precondition",
  person_inactive: "failed_precondition",
  merge_running: "failed_precondition",
  being_erased: "failed_precondition",
} as const;

/** Both people. Refuses pairs that make no sense. */
export async function requireMergeable(
  db: Db,
  { fromId, intoId, adminId }: { readonly fromId: string; readonly intoId: string; readonly adminId: string },
): Promise<{ readonly from: Person; readonly into: Person }> {
  if (fromId === intoId)
    throw new Refusal("same_account", "These are the same account.", {
      kind: "invalid_input",
      problems: [{ field: "intoId", message: "Choose another account." }],
    });
  const [from, into] = [await findPerson(db, fromId), await findPerson(db, intoId)];
  if (from === null || into === null) throw refusalOfDecision(denyNotFound("person"));
  if (fromId === adminId)
    throw new Refusal(
      "own_account",
      "You're signed in with the account that would be removed. Keep this one instead.",
    );
  await requireNoMergeOf(db, [fromId, intoId]);
  if ((await isBeingErased(db, fromId)) || (await isBeingErased(db, intoId)))
    throw new Refusal("being_erased", "One of these people is being erased.");
  if (from.mergedIntoId !== null || into.mergedIntoId !== null)
    throw new Refusal("already_merged", "One of these accounts was already merged into another.");
  if (!into.active)
    throw new Refusal(
      "person_inactive",
      "The account to keep is deactivated. Reactivate it, or keep the other one.",
    );
  return { from, into };
}

/** Refuses if one of these accounts is being merged with another one. */
export async function requireNoMergeOf(db: Db, personIds: readonly string[]): Promise<void> {
  const running = await db
    .selectFrom("person_merges")
    .select("id")
    .where("state", "=", "running")
    .where((each) => each.or([each("from_id", "in", personIds), each("into_id", "in", personIds)]))
    .limit(1)
    .executeTakeFirst();
  if (running !== undefined)
    throw new Refusal("merge_running", "This account is being merged. Wait until the merge is done.");
}

/** Whether someone has typed the person's name, ignoring case and accents. */
export function isNameTyped(name: string, typed: string): boolean {
  return foldText(typed.trim()) === foldText(name.trim());
}

/** The record with this id. Refuses with `not_found`. */
export async function mergeById(db: Db, id: string): Promise<PersonMergesTable> {
  const row = await db.selectFrom("person_merges").selectAll().where("id", "=", id).executeTakeFirst();
  if (row === undefined) throw refusalOfDecision(denyNotFound("merge"));
  return row;
}

export async function mergeOfRow(
  db: Db,
  row: PersonMergesTable,
  into: Person,
): Promise<z.output<typeof PersonMerge>> {
  return {
    id: row.id,
    fromId: row.from_id,
    fromName: row.from_name,
    into,
    state: row.state,
    slicesDone: row.slices_done,
    slicesTotal: row.slices_total,
    shares: row.shares,
    askedAt: row.asked_at,
    endedAt: row.ended_at,
    job: row.state === "done" ? null : await jobAbout(db, [mergePeopleType], row.id),
  };
}
