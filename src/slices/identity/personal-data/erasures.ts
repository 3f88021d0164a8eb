/** Reads erasures for the operations. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import type { JobType } from "#kernel/declare/job.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { jobAbout, jobField } from "#kernel/jobs/progress.ts";
import { ErasureShare } from "../stored-values.ts";
import type { IdentityTables, PersonErasuresTable } from "../tables.ts";
import { ErasureRemains } from "./erasure-remains.ts";

const erasureStates = ["counting", "ready", "erasing", "done", "failed"] as const;
export type ErasureState = (typeof erasureStates)[number];

/** How long a preview can be confirmed. After that, it has to be repeated. */
export const erasureConfirmMs = dayMs;

export const countErasureType: JobType<{ erasureId: string }> = { name: "identity.countErasure" };
export const erasePersonType: JobType<{ erasureId: string }> = { name: "identity.eraseEverywhere" };

export const Erasure = z
  .object({
    id: z.string(),
    state: z.enum(erasureStates).meta({ id: "ErasureState" }),
    personId: z.string().nullable().meta({ description: "Null when the erasure is done." }),
    name: z
      .string()
      .nullable()
      .meta({ description: "The person being erased. Null when the erasure is done." }),
    email: z.string().nullable(),
    shares: z
      .array(ErasureShare)
      .meta({ description: "What will happen in each area or, after confirmation, what did." }),
    remains: z.array(ErasureRemains).meta({
      description: "When the erasure is done: where traces of the person remain, and until when.",
    }),
    reason: serverText.nullable().meta({ description: "Why the erasure couldn't be finished." }),
    askedAt: z.int(),
    confirmedAt: z.int().nullable(),
    endedAt: z.int().nullable(),
    job: jobField,
  })
  .meta({ id: "Erasure" });
export type Erasure = z.output<typeof Erasure>;

export async function erasureOfRow(db: Kysely<IdentityTables>, row: PersonErasuresTable): Promise<Erasure> {
  return {
    id: row.id,
    state: row.state,
    personId: row.person_id,
    name: row.name,
    email: row.email,
    shares: row.shares,
    remains: row.remains,
    reason: row.reason,
    askedAt: row.asked_at,
    confirmedAt: row.confirmed_at,
    endedAt: row.ended_at,
    job: row.state === "done" ? null : await jobAbout(db, [countErasureType, erasePersonType], row.id),
  };
}

/** The row of an erasure. Refuses if there is none. */
export async function erasureById(db: Kysely<IdentityTables>, id: string): Promise<PersonErasuresTable> {
  const row = await db.selectFrom("person_erasures").selectAll().where("id", "=", id).executeTakeFirst();
  if (row === undefined) throw refusalOfDecision(denyNotFound("erasure"));
  return row;
}

/** Removes the last data about the person from the row. */
export async function forgetErased(
  tx: Kysely<IdentityTables>,
  ids: readonly string[],
  now: number,
): Promise<void> {
  if (ids.length === 0) return;
  await tx
    .updateTable("person_erasures")
    .set({ person_id: null, name: null, email: null, known_as: null, forgotten_at: now })
    .where("id", "in", ids)
    .where("state", "=", "done")
    .execute();
}

/** Whether the person is being erased. Then the account can't be activated again. */
export async function isBeingErased(db: Kysely<IdentityTables>, personId: string): Promise<boolean> {
  const row = await db
    .selectFrom("person_erasures")
    .select("id")
    .where("person_id", "=", personId)
    .where("state", "in", ["erasing", "failed"])
    .executeTakeFirst();
  return row !== undefined;
}
