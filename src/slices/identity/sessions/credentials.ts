/** Checks an email address and password: the slow part before the transaction, and a quick check inside it. */

import type { Kysely } from "kysely";
import { asCaller, currentCaller } from "#engines/caller.ts";
import { Refusal, Unavailable } from "#kernel/declare/errors.ts";
import type { PrepareContext } from "#kernel/declare/operation.ts";
import { requiredProviderRefusals } from "../external/required-provider.ts";
import { type RelyingParty, relyingPartyOf } from "../passkeys/relying-party.ts";
import { hashPassword, isOutdated, verifyPassword } from "../passwords/passwords.ts";
import { setPassword } from "../passwords/set-password.ts";
import { foldEmail } from "../people/names.ts";
import { findPerson } from "../people/people.ts";
import type { Person } from "../schema.ts";
import { isAddress } from "../sign-up/usernames.ts";
import type { IdentityTables } from "../tables.ts";
import { credentialOf } from "../trust/trusted-credentials.ts";
import { beginAttempt, placeOf } from "./guessing.ts";

/** Reasons to refuse any sign-in with a password. */
export const credentialRefusals = {
  wrong_credentials: "unauthenticated",
  rate_limited: "rate_limited",
  account_merged: "unauthenticated",
  ...requiredProviderRefusals,
} as const;

export interface Credentials {
  readonly email: string;
  readonly password: string;
  readonly deviceToken?: string | undefined;
}

export interface CheckedPassword {
  readonly personId: string;
  readonly passwordVersion: number;
  /** A hash with today's parameters, if the stored one has older ones. */
  readonly upgradedHash: string | null;
  /** The device of an earlier sign-in to this account. */
  readonly deviceId: string | null;
  /** The address for which a passkey can be the second step. */
  readonly party: RelyingParty | null;
}

/**
 * Checks the password of an account. The refusal and the time it takes are the same whether the account, its state or
 * the password was wrong. Attempts are limited.
 */
export async function checkCredentials(
  context: PrepareContext<IdentityTables, Credentials>,
): Promise<CheckedPassword> {
  const { input, read, now, services, random, origin } = context;
  const email = foldEmail(input.email);
  const place = placeOf(origin.address);
  const device =
    input.deviceToken === undefined ? null : await services.tokens.open("device", input.deviceToken, now);
  const account = await read((db) => accountOf(db, email, place));
  const deviceId = device !== null && device.pid === account?.id ? String(device.did) : null;
  const placeIsKnown = account?.placeIsKnown ?? false;
  const succeeded = beginAttempt(services.limiter, { account: email, place, deviceId, placeIsKnown }, now);

  const isMerged = account !== null && account.mergedIntoEmail !== null;
  const stored = account?.active || isMerged ? account.passwordHash : null;
  // A known device gets its own place in the hashing queue, so that a flood from the school's network doesn't keep its owner waiting.
  const caller = deviceId === null ? currentCaller() : `person:${account?.id}`;
  const right = await asCaller(caller, () => verifyPassword(input.password, stored));
  if (account === null || stored === null || !right) throw wrongCredentials();
  succeeded();
  // Only someone who knows the old password learns where the account has moved. With a username that proves nothing,
  // because anyone with a join code can have made the account in a student's name.
  if (isMerged) throw accountMerged(isAddress(email) ? account.mergedIntoEmail : null);
  const upgradedHash = isOutdated(stored) ? await hashPassword(input.password, random) : null;
  const party = relyingPartyOf(services.publicUrl());
  return { personId: account.id, passwordVersion: account.passwordVersion, upgradedHash, deviceId, party };
}

/**
 * Makes sure, inside the transaction, that what `checkCredentials` saw is still true, and stores the stronger hash. If
 * something has changed, the client tries again with the new state.
 */
export async function confirmCredentials(
  tx: Kysely<IdentityTables>,
  checked: Pick<CheckedPassword, "personId" | "passwordVersion" | "upgradedHash">,
): Promise<Person> {
  const { personId, passwordVersion, upgradedHash } = checked;
  const row = await tx
    .selectFrom("people")
    .select(["active", "password_version"])
    .where("id", "=", personId)
    .executeTakeFirst();
  const person = await findPerson(tx, personId);
  if (row === undefined || person === null || !row.active || row.password_version !== passwordVersion)
    throw new Unavailable("Your account was changed while you were signing in. Try again.", {
      retryAfterMs: 100,
    });
  if (upgradedHash !== null)
    await setPassword(tx, personId, upgradedHash, [credentialOf.password(passwordVersion)]);
  return person;
}

function accountMerged(email: string | null): Refusal {
  return new Refusal(
    "account_merged",
    email === null
      ? "Your two accounts were merged. Sign in with the other one."
      : `Your two accounts were merged. Sign in with ${email} and that account's password.`,
    { kind: "unauthenticated" },
  );
}

function wrongCredentials(): Refusal {
  return new Refusal("wrong_credentials", "Wrong email, username or password.", {
    kind: "unauthenticated",
  });
}

/** The account of a normalized email address, and whether it has signed in from this place before. */
async function accountOf(db: Kysely<IdentityTables>, email: string, place: string) {
  const row = await db
    .selectFrom("people")
    .select(["id", "active", "password_hash", "password_version", "merged_into"])
    .where("email", "=", email)
    .executeTakeFirst();
  if (row === undefined) return null;
  const session = await db
    .selectFrom("sessions")
    .select("id")
    .where("person_id", "=", row.id)
    .where("place", "=", place)
    .limit(1)
    .executeTakeFirst();
  const kept =
    row.merged_into === null
      ? undefined
      : await db.selectFrom("people").select("email").where("id", "=", row.merged_into).executeTakeFirst();
  return {
    id: row.id,
    mergedIntoEmail: kept?.email ?? null,
    active: row.active,
    passwordHash: row.password_hash,
    passwordVersion: row.password_version,
    placeIsKnown: session !== undefined,
  };
}
