/** Creates the account of someone whom an instructor has admitted. */
import type { Kysely } from "kysely";
import { dayMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import { personAdded, personJoined } from "../events.ts";
import type { ExternalStep } from "../external/external-identities.ts";
import { passkeyByCredential } from "../passkeys/passkeys.ts";
import { askAddress } from "../people/email-changes.ts";
import { tryInsertPerson } from "../people/people.ts";
import type { FirstCredential } from "../stored-values.ts";
import type { IdentityTables } from "../tables.ts";

/** Limits confirmation emails, because anyone can type any address. A few a day leave room for a student who signs up twice. */
const confirmationsPerDayMax = 3;

interface Admitted {
  readonly name: string;
  readonly username: string;
  /** What they typed. It only gets a link, and is no part of the account until they confirm it. */
  readonly email: string | null;
  readonly credential: FirstCredential;
}

/** Always a new account, and always a student's. Returns its id, or null if someone else has the username or passkey. */
export async function addStudent(
  step: ExternalStep,
  { name, username, email, credential: { passwordHash, passkey } }: Admitted,
): Promise<string | null> {
  const { now, newId, emit } = step;
  const tx = tablesOf<IdentityTables>(step.tx);
  if (passkey !== null && (await passkeyByCredential(tx, passkey.credentialId)) !== null) return null;
  const personId = passkey?.personId ?? newId();
  const person = { id: personId, name, email: username, roles: ["student"], passwordHash } as const;
  if ((await tryInsertPerson(tx, person, now)) === null) return null;
  if (passkey !== null)
    await tx
      .insertInto("passkeys")
      .values({
        id: newId(),
        person_id: personId,
        credential_id: passkey.credentialId,
        public_key: passkey.publicKey,
        counter: passkey.counter,
        transports: passkey.transports,
        name: "Passkey",
        synced: passkey.synced,
        made_at: now,
        used_at: null,
      })
      .execute();
  if (email !== null && (await mayConfirm(tx, email, now)))
    await askAddress({ ...step, tx }, { personId, email, askedBy: personId });
  emit(personAdded, { personId });
  emit(personJoined, { personId });
  return personId;
}

async function mayConfirm(db: Kysely<IdentityTables>, email: string, now: number): Promise<boolean> {
  const recent = db
    .selectFrom("email_changes")
    .select("id")
    .where("made_at", ">", now - dayMs);
  return (await recent.where("email", "=", email).execute()).length < confirmationsPerDayMax;
}
