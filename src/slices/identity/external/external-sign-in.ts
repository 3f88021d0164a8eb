/** Opens a session for a verified external identity. It ends like every sign-in, so the second step still applies. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import type { SessionScope } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Origin } from "#kernel/declare/operation.ts";
import type { Services } from "#kernel/declare/services.ts";
import type { CoursesTaughtBy } from "../courses-taught.ts";
import { type RelyingParty, relyingPartyOf } from "../passkeys/relying-party.ts";
import { type Finished, finishSignIn, type SignInStep } from "../sessions/finish-sign-in.ts";
import { beginAttempt, placeOf } from "../sessions/guessing.ts";
import type { IdentityTables } from "../tables.ts";
import { credentialOf, followKey } from "../trust/trusted-credentials.ts";
import { type ExternalIdentity, personOfExternal, type VerifiedIdentity } from "./external-identities.ts";
import { refuseIfProviderRequired } from "./required-provider.ts";

export const externalRefusals = { not_linked: "forbidden", account_inactive: "forbidden" } as const;

export interface ExternalFacts {
  /** The device of an earlier sign-in, and whose it was. */
  readonly device: { readonly id: string; readonly personId: string } | null;
  readonly party: RelyingParty | null;
}

/** The part for `prepare`. With the browser's `deviceToken`, the sign-in doesn't count as one from a new device. */
export async function prepareExternalSignIn(
  { services, now }: { readonly services: Services; readonly now: number },
  deviceToken?: string,
): Promise<ExternalFacts> {
  const claims = deviceToken === undefined ? null : await services.tokens.open("device", deviceToken, now);
  return {
    device: claims && { id: String(claims.did), personId: String(claims.pid) },
    party: relyingPartyOf(services.publicUrl()),
  };
}

/** The part for `handle`. The operation returns the result as `SignedIn`, with `signInSecrets`. */
export async function signInExternal(
  context: Omit<SignInStep, "tx"> & { readonly tx: Database },
  options: {
    readonly identity: VerifiedIdentity;
    readonly scope: SessionScope;
    readonly facts: ExternalFacts;
  },
  coursesTaughtBy: CoursesTaughtBy,
): Promise<Finished> {
  const { identity, scope, facts } = options;
  const tx = tablesOf<IdentityTables>(context.tx);
  const person = await personOfExternal(tx, identity);
  if (person === null)
    throw new Refusal("not_linked", "You don't have an account here yet. Ask your school for one.", {
      kind: "forbidden",
    });
  if (!person.active)
    throw new Refusal("account_inactive", "Your account is deactivated. Contact your school.", {
      kind: "forbidden",
    });
  // An LTI launch must not bypass required single sign-on, because a platform's account can outlive the one at the school's provider.
  if (identity.protocol === "lti") await refuseIfProviderRequired(context, person);
  const { id } = await tx
    .updateTable("external_identities")
    .set({ used_at: context.now })
    .where("protocol", "=", identity.protocol)
    .where("issuer", "=", identity.issuer)
    .where("subject", "=", identity.subject)
    .returning("id")
    .executeTakeFirstOrThrow();
  const deviceId = facts.device?.personId === person.id ? facts.device.id : null;
  const by = credentialOf.external(id, identity);
  await followKey(tx, person.id, by);
  const proved = { person, scope, by, deviceId, party: facts.party };
  return finishSignIn({ ...context, tx }, proved, coursesTaughtBy);
}

/**
 * Counts a password that a directory checks, with the limits of our own (`sessions/guessing.ts`). Returns the function
 * to call if it was right. Refuses with `rate_limited`.
 */
export async function beginExternalAttempt(
  context: {
    readonly read: <Result>(work: (database: Database) => Promise<Result>) => Promise<Result>;
    readonly services: Services;
    readonly origin: Origin;
    readonly now: number;
  },
  identity: ExternalIdentity,
  deviceToken?: string,
): Promise<() => void> {
  const place = placeOf(context.origin.address);
  const { device } = await prepareExternalSignIn(context, deviceToken);
  const known = await context.read(async (database) => {
    const person = await personOfExternal(database, identity);
    if (person === null) return { deviceId: null, placeIsKnown: false };
    const session = await tablesOf<IdentityTables>(database)
      .selectFrom("sessions")
      .select("id")
      .where("person_id", "=", person.id)
      .where("place", "=", place)
      .limit(1)
      .executeTakeFirst();
    return {
      deviceId: device?.personId === person.id ? device.id : null,
      placeIsKnown: session !== undefined,
    };
  });
  const account = `${identity.issuer} ${identity.subject}`;
  return beginAttempt(context.services.limiter, { account, place, ...known }, context.now);
}
