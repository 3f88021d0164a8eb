/**
 * Requests to correct a record (34 CFR 99.20 and 99.21, GDPR Article 16).
 *
 *     open ─► corrected
 *       └───► declined ─► hearing ─► corrected
 *                            └─────► upheld
 */
import type { Kysely } from "kysely";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { idField } from "#slices/courses/api.ts";
import { activeAdminIds, type MailingStep } from "#slices/identity/api.ts";
import { correctionWaitingMail, mailPeople } from "../mails.ts";
import { waitingStates } from "../schema.ts";
import type { ConsentTables, CorrectionsTable } from "../tables.ts";

type Db = Kysely<ConsentTables>;

export const correctionIdField = idField("the request");

export function findCorrection(db: Db, id: string): Promise<CorrectionsTable | undefined> {
  return db.selectFrom("corrections").selectAll().where("id", "=", id).executeTakeFirst();
}

/** Refuses with `not_found`. */
export async function requireCorrection(db: Db, id: string): Promise<CorrectionsTable> {
  const row = await findCorrection(db, id);
  if (row === undefined) throw refusalOfDecision(denyNotFound("request"));
  return row;
}

export async function changeCorrection(
  tx: Db,
  id: string,
  changes: Partial<CorrectionsTable>,
): Promise<void> {
  await tx.updateTable("corrections").set(changes).where("id", "=", id).execute();
}

/** How many of a person's requests wait for the school. */
export async function countWaiting(db: Db, personId: string): Promise<number> {
  const rows = await db
    .selectFrom("corrections")
    .select("id")
    .where("person_id", "=", personId)
    .where("state", "in", waitingStates)
    .execute();
  return rows.length;
}

/** Tells a few of the admins. Each email is several rows, and a large school can have a hundred admins. */
export async function tellAdmins(step: MailingStep): Promise<void> {
  await mailPeople(step, (await activeAdminIds(step.tx)).slice(0, 20), correctionWaitingMail);
}
