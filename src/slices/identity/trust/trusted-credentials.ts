/**
 * Admins can make a way into any account, so only the credentials on the account's own list open its private data. One gets
 * there if a trusted one caused it. Whatever else adds or changes a credential leaves it untrusted, without knowing of this.
 * With `requires_own_sign_in`, no linked account is trusted and the mailbox proves nothing, because others run both.
 */

import { hash } from "node:crypto";
import type { Kysely } from "kysely";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { noPassword } from "../passwords/passwords.ts";
import { requireNoInstructorReset } from "../sign-up/instructor-resets.ts";
import type { Credential } from "../stored-values.ts";
import type { IdentityTables } from "../tables.ts";

type Db = Kysely<IdentityTables>;

/** Who vouched for an external identity. */
export interface Signature {
  /** Everything in the settings that decided it, such as the address of the keys. */
  readonly signer: string;
  /** The key that signed, where an admin could put others next to it. */
  readonly key?: string | undefined;
}

const digest = (text: string) => hash("sha256", text, "base64url");

/** Names each kind of credential. */
export const credentialOf = {
  password: (version: number): Credential => ({ id: "password", version: String(version) }),
  address: (email: string): Credential => ({ id: "address", version: digest(email) }),
  passkey: (id: string): Credential => ({ id, version: "" }),
  external: (id: string, { signer, key }: Signature): Credential => ({
    id,
    version: digest(signer),
    ...(key && { key: digest(key) }),
  }),
};

/** Who made a change, and what they have proved. Empty if it came from an admin or another system. */
export type Causes = readonly (Actor | Credential)[];

/**
 * The step for every new or changed credential. Call it before the change. An account's first one needs no cause.
 *
 * If the owner can only prove access to their mailbox, someone else may have used the account first, so its other credentials
 * lose their trust.
 * The caller must then end what those have opened.
 */
export async function recordCredential(
  tx: Db,
  personId: string,
  credential: Credential,
  causes: Causes,
): Promise<{ readonly replacesOthers: boolean }> {
  const isOwnRequest = causes.some((cause) => "personId" in cause && cause.personId === personId);
  const isExtra = credential.id !== "password" && credential.id !== "address";
  if (isOwnRequest && isExtra) await requireNoInstructorReset(tx, personId);
  const { row, trusted } = await loadTrust(tx, personId);
  const isFirst = row.password_hash === null;
  const proofs = causes.filter((cause) =>
    "kind" in cause
      ? cause.kind === "person" && cause.personId === personId && !cause.isLocked && !cause.isProgram
      : includes(trusted, cause) && !(row.requires_own_sign_in && cause.id === "address"),
  );
  const isByOwner = proofs.length > 0;
  const replacesOthers = isByOwner && proofs.every((proof) => !("kind" in proof) && proof.id === "address");
  if (isFirst || replacesOthers) await trustOnly(tx, personId, [credentialOf.address(row.email), credential]);
  else await trustOnly(tx, personId, isByOwner ? [...trusted, credential] : trusted);
  return { replacesOthers };
}

/** For `untrusted_credential`: what a sign-in used, unless all of it is trusted. A password is entered with the address. */
export async function lockFor(
  db: Db,
  personId: string,
  credential: Credential,
): Promise<Credential[] | undefined> {
  const { row, trusted } = await loadTrust(db, personId);
  const used = credential.id === "password" ? [credential, credentialOf.address(row.email)] : [credential];
  return used.every((each) => includes(trusted, each)) ? undefined : used;
}

/** Whether the person requires their own sign-in, and this passkey meets that even as the second step. */
export async function isRequiredPasskey(db: Db, personId: string, passkeyId: string): Promise<boolean> {
  const { row, trusted } = await loadTrust(db, personId);
  return row.requires_own_sign_in && includes(trusted, credentialOf.passkey(passkeyId));
}

/**
 * Follows a provider's key rotation: trusts the new key if the signer's URL is already trusted. A trusted key never vouches for a
 * new URL, which may also serve an admin's key.
 */
export async function followKey(tx: Db, personId: string, credential: Credential): Promise<void> {
  const { trusted } = await loadTrust(tx, personId);
  const known = trusted.find(({ id }) => id === credential.id);
  if (known?.version === credential.version && known.key !== credential.key)
    await trustOnly(tx, personId, [...trusted, credential]);
}

/** Whether email to this person may mention private data. */
export async function hasTrustedAddress(database: Database, personId: string): Promise<boolean> {
  const { row, trusted } = await loadTrust(tablesOf<IdentityTables>(database), personId);
  return !row.requires_own_sign_in && includes(trusted, credentialOf.address(row.email));
}

/** Whether the list has this credential, in this version or with this key. */
export function includes(list: readonly Credential[], { id, version, key }: Credential): boolean {
  return list.some(
    (each) => each.id === id && (each.version === version || (key !== undefined && each.key === key)),
  );
}

/** The person's row, and the trusted credentials that still exist. */
export async function loadTrust(db: Db, personId: string) {
  const row = await db.selectFrom("people").selectAll().where("id", "=", personId).executeTakeFirstOrThrow();
  const idsIn = (table: "passkeys" | "external_identities") =>
    db.selectFrom(table).select("id").where("person_id", "=", personId).execute();
  const own = [
    ...(row.password_hash === noPassword ? [] : [credentialOf.password(row.password_version)]),
    credentialOf.address(row.email),
    ...(await idsIn("passkeys")).map(({ id }) => credentialOf.passkey(id)),
  ];
  if (row.trusted_credentials === null) return { row, trusted: own };
  const linked = row.requires_own_sign_in ? [] : await idsIn("external_identities");
  const ids = new Set([...own, ...linked].map(({ id }) => id));
  return {
    row,
    trusted: row.trusted_credentials.filter(({ id }) => ids.has(id)),
  };
}

/** Replaces the list. Of two versions of a credential, the later one counts. */
export async function trustOnly(tx: Db, personId: string, credentials: readonly Credential[]): Promise<void> {
  const list = [...new Map(credentials.map((each) => [each.id, each])).values()];
  await tx.updateTable("people").set({ trusted_credentials: list }).where("id", "=", personId).execute();
}
