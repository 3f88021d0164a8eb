/** New email addresses. If the school sends email, they must be confirmed first. */

import type { Kysely } from "kysely";
import { dayMs } from "#base/time-units.ts";
import type { Services } from "#kernel/declare/services.ts";
import { type MailStep, postMail } from "../mail/mails.ts";
import { closeResets } from "../passwords/password-resets.ts";
import type { EmailChangesTable, IdentityTables } from "../tables.ts";
import { type Causes, credentialOf, recordCredential } from "../trust/trusted-credentials.ts";
import { emailTaken, updatePersonRow } from "./people.ts";

/** How long a link is valid. */
const emailChangeMs = 7 * dayMs;
const tokenOutlivesMs = 30 * dayMs;

/** Asks the new address to confirm. Replaces an earlier change that wasn't confirmed. */
export async function askAddress(
  step: MailStep,
  {
    personId,
    email,
    askedBy,
  }: { readonly personId: string; readonly email: string; readonly askedBy: string },
): Promise<void> {
  const { tx, now, newId } = step;
  await forgetEmailChange(tx, personId);
  const id = newId();
  const row: EmailChangesTable = {
    id,
    person_id: personId,
    email,
    asked_by: askedBy,
    made_at: now,
    expires_at: now + emailChangeMs,
    used_at: null,
  };
  await tx.insertInto("email_changes").values(row).execute();
  const key = `confirm address ${id}`;
  await postMail(step, { personId, key, kind: "confirm_address", address: email, aboutId: id });
}

export async function forgetEmailChange(tx: Kysely<IdentityTables>, personId: string): Promise<void> {
  await tx.deleteFrom("email_changes").where("person_id", "=", personId).execute();
}

/** The address that isn't confirmed yet, or null. */
export async function pendingEmail(db: Kysely<IdentityTables>, personId: string, now: number) {
  const row = await db
    .selectFrom("email_changes")
    .select("email")
    .where("person_id", "=", personId)
    .where("used_at", "is", null)
    .where("expires_at", ">", now)
    .executeTakeFirst();
  return row?.email ?? null;
}

export async function confirmationLink(
  change: { readonly id: string; readonly expiresAt: number },
  services: Pick<Services, "tokens" | "publicUrl">,
): Promise<string> {
  const token = await services.tokens.seal("address", { cid: change.id }, change.expiresAt + tokenOutlivesMs);
  return `${services.publicUrl()}/confirm-address#${token}`;
}

/** Refuses with `email_taken` if someone else has it. Returns the account that has it, if that was merged into theirs. */
export async function requireFreeAddress(
  db: Kysely<IdentityTables>,
  personId: string,
  email: string,
): Promise<string | null> {
  const holder = await db
    .selectFrom("people")
    .select(["id", "merged_into"])
    .where("email", "=", email)
    .where("id", "!=", personId)
    .executeTakeFirst();
  if (holder !== undefined && holder.merged_into !== personId) throw emailTaken();
  return holder?.id ?? null;
}

/** Makes a merged account's address lead nowhere. The account keeps it in a form that no one can enter, so that an erasure finds it. */
export function releaseAddress(
  tx: Kysely<IdentityTables>,
  { id, email }: { readonly id: string; readonly email: string },
) {
  return updatePersonRow(tx, id, { email: `${email} (${id})` });
}

/** The address that an account has, or had before `releaseAddress`. */
export const lastAddressOf = ({ id, email }: { readonly id: string; readonly email: string }) =>
  email.replace(` (${id})`, "");

/** Changes the person's address and notifies the old one. Refuses with `email_taken` if someone else has it. */
export async function changeEmail(
  step: MailStep,
  person: { readonly id: string; readonly email: string },
  email: string,
  causes: Causes,
): Promise<void> {
  const { tx, newId } = step;
  const holderId = await requireFreeAddress(tx, person.id, email);
  if (holderId !== null) await releaseAddress(tx, { id: holderId, email });
  await recordCredential(tx, person.id, credentialOf.address(email), causes);
  // A link that went to one address must not count as proof of another.
  await closeResets(tx, person.id);
  await updatePersonRow(tx, person.id, { email });
  const key = `address changed ${newId()}`;
  await postMail(step, { personId: person.id, key, kind: "address_changed", address: person.email });
}
