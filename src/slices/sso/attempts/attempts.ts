/**
 * Attempts, and the two tokens that finish one. The browser that begins an attempt keeps the first, and the browser that
 * comes back from the provider gets the second. So no one can slip their own sign-in to someone else, or collect one
 * that they have lured someone into. It needs no cookie, which a SAML response from another site wouldn't bring.
 */
import type { Kysely } from "kysely";
import { hourMs, minuteMs } from "#base/time-units.ts";
import type { Profile, ProviderFailure } from "#engines/sign-in/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Services, TokenSealer } from "#kernel/declare/services.ts";
import {
  personByEmail,
  personOfExternal,
  subjectOfExternal,
  type VerifiedIdentity,
} from "#slices/identity/api.ts";
import { findProvider, type StoredProvider } from "../providers/providers.ts";
import { type SignInAttemptsTable, type SsoTables, schedule } from "../tables.ts";
import { type Decision, decide, emailOf } from "./decision.ts";

type Db = Kysely<SsoTables>;

/** Enough to find a password and a phone. A test stays longer, so that its admin can work on the rules. */
export const attemptMs = { sign_in: 15 * minuteMs, link: 15 * minuteMs, test: hourMs } as const;
const forgottenAtOnceMax = 400;

export const attemptRefusals = {
  attempt_ended: "unauthenticated",
  provider_failed: "failed_precondition",
} as const;

export interface OpenAttempt {
  readonly attempt: SignInAttemptsTable;
  readonly provider: StoredProvider;
}

/** Refuses if the attempt has expired or was used, or if its provider has been turned off or replaced. */
export async function openAttempt(db: Db, id: string, now: number): Promise<OpenAttempt> {
  const attempt = await db.selectFrom("sign_in_attempts").selectAll().where("id", "=", id).executeTakeFirst();
  if (attempt === undefined || attempt.expires_at <= now) throw attemptEnded();
  const provider = await findProvider(db, attempt.provider_id);
  if (provider?.issuer !== attempt.issuer || !(provider.isEnabled || attempt.purpose === "test"))
    throw attemptEnded();
  return { attempt, provider };
}

/** Who the provider has vouched for. Refuses if it hasn't. */
export function vouchedFor({ attempt, provider }: OpenAttempt): {
  profile: Profile;
  identity: VerifiedIdentity;
} {
  if (attempt.failure !== null) throw providerFailed(provider, attempt.failure);
  if (attempt.profile === null) throw attemptEnded();
  const { signer, key, ...profile } = attempt.profile;
  return {
    profile,
    identity: { protocol: provider.protocol, issuer: attempt.issuer, subject: profile.subject, signer, key },
  };
}

/** Looks for the accounts that the profile may belong to, and applies the provider's rules. */
export async function decisionFor(db: Db, open: OpenAttempt): Promise<Decision> {
  const { profile, identity } = vouchedFor(open);
  const email = emailOf(profile);
  const person = email === null ? null : await personByEmail(db, email);
  return decide(open.provider.rules, profile, {
    linked: await personOfExternal(db, identity),
    sameEmail: person && {
      person,
      isLinkedToOther: (await subjectOfExternal(db, identity, person.id)) !== null,
    },
  });
}

export function isAnswered({ profile, failure }: SignInAttemptsTable): boolean {
  return profile !== null || failure !== null;
}

/** Uses up the attempt, in the transaction that acts on it. */
export async function spendAttempt(tx: Db, id: string): Promise<void> {
  await tx.deleteFrom("sign_in_attempts").where("id", "=", id).execute();
}

/** Creates one of the two tokens, for `secrets`. */
export function sealFor(which: "attempt" | "result") {
  return (mint: {
    readonly output: { readonly state: string };
    readonly services: Services;
    readonly now: number;
  }) => mint.services.tokens.seal(`sso-${which}`, { id: mint.output.state }, mint.now + attemptMs.sign_in);
}

/** The attempt that both tokens are for. Refuses if they differ. */
export async function attemptIdOf(
  tokens: TokenSealer,
  { attemptToken, resultToken }: { readonly attemptToken: string; readonly resultToken: string },
  now: number,
): Promise<string> {
  const begun = await tokens.open("sso-attempt", attemptToken, now);
  const returned = await tokens.open("sso-result", resultToken, now);
  if (begun === null || begun.id !== returned?.id) throw attemptEnded();
  return String(begun.id);
}

export function attemptEnded(): Refusal {
  const message = "This sign-in took too long, was already used, or began in another browser. Start again.";
  return new Refusal("attempt_ended", message, { kind: "unauthenticated" });
}

/** Without the details, which only a test shows. */
export function providerFailed({ name }: StoredProvider, kind: ProviderFailure["kind"]): Refusal {
  const messages = {
    unreachable: `${name} isn't answering. Try again in a few minutes.`,
    denied: `The sign-in was canceled, or ${name} didn't allow it.`,
    invalid: `We couldn't verify your sign-in with ${name}. Try again, or ask an admin to test the connection.`,
  };
  return new Refusal("provider_failed", messages[kind]);
}

/** Deletes expired attempts, and with them what the provider said about someone. */
export const forgetAttempts = schedule({
  name: "sso.forgetAttempts",
  everyMs: 5 * minuteMs,
  async run({ read, write, now }) {
    const expired = await read((db) =>
      db
        .selectFrom("sign_in_attempts")
        .select("id")
        .where("expires_at", "<=", now)
        .limit(forgottenAtOnceMax)
        .execute(),
    );
    const ids = expired.map(({ id }) => id);
    if (ids.length > 0)
      await write(({ tx }) => tx.deleteFrom("sign_in_attempts").where("id", "in", ids).execute());
    return ids.length === forgottenAtOnceMax;
  },
});
