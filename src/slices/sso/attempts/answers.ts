/** Stores what a provider has answered, and whether its last test would let someone in. */

import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import { cleanLine } from "#base/folding.ts";
import type { Profile, ProviderFailure } from "#engines/sign-in/port.ts";
import type { Step } from "#kernel/declare/step.ts";
import {
  followExternalRoles,
  personByEmail,
  personOfExternal,
  subjectOfExternal,
  withdrawExternalRoles,
} from "#slices/identity/api.ts";
import type { StoredProvider } from "../providers/providers.ts";
import type { SignedProfile } from "../stored-values.ts";
import type { SsoTables } from "../tables.ts";
import { attemptEnded, decisionFor, isAnswered, type OpenAttempt, vouchedFor } from "./attempts.ts";
import { emailOf, isInDomains, lacksGroups, passesTest, rolesOf } from "./decision.ts";

type Db = Kysely<SsoTables>;

/** What came back from the provider. */
export type Answer = { readonly profile: SignedProfile } | { readonly failure: ProviderFailure };

/** Stores the answer. An attempt only takes one, so nothing can be replayed. */
export async function keepAnswer(step: Step<SsoTables>, open: OpenAttempt, answer: Answer): Promise<void> {
  const { tx, now } = step;
  const { attempt, provider } = open;
  if (isAnswered(attempt)) throw attemptEnded();
  if ("profile" in answer) await followDemotion(step, await keepProfile(tx, open, answer.profile));
  else
    await tx
      .updateTable("sign_in_attempts")
      .set({ failure: answer.failure.kind, failure_detail: cleanLine(answer.failure.message.slice(0, 500)) })
      .where("id", "=", attempt.id)
      .execute();
  if (attempt.purpose !== "test") return;
  const tested_at = (await replayTests(tx, provider, now)) ? now : null;
  await tx.updateTable("identity_providers").set({ tested_at }).where("id", "=", provider.id).execute();
}

/** Applies the provider's rules to each admin's last test, if it's recent. True if one passes. */
export async function replayTests(tx: Db, provider: StoredProvider, now: number): Promise<boolean> {
  const tests = await tx
    .selectFrom("sign_in_attempts")
    .selectAll()
    .where("provider_id", "=", provider.id)
    .where("purpose", "=", "test")
    .where("expires_at", ">", now)
    .where("profile", "is not", null)
    .execute();
  let admits = false;
  for (const attempt of tests) {
    const open = await keepProfile(tx, { attempt, provider }, present(attempt.profile, "it was asked for"));
    admits ||= passesTest(provider.rules, await decisionFor(tx, open));
  }
  return admits;
}

/** Deletes a provider's test results when its connection changes, because they say nothing about the new connection. */
export async function forgetTests(tx: Db, providerId: string): Promise<void> {
  await tx
    .deleteFrom("sign_in_attempts")
    .where("provider_id", "=", providerId)
    .where("purpose", "=", "test")
    .execute();
}

async function keepProfile(tx: Db, open: OpenAttempt, sent: SignedProfile): Promise<OpenAttempt> {
  const profile = { ...sent, email: await bestEmail(tx, open, sent) };
  const columns = { profile, email: emailOf(profile) };
  await tx.updateTable("sign_in_attempts").set(columns).where("id", "=", open.attempt.id).execute();
  return { ...open, attempt: { ...open.attempt, ...columns } };
}

/** The order of several addresses means nothing. The school's own come first, and of those one with an unlinked account. */
async function bestEmail(
  db: Db,
  { attempt, provider }: OpenAttempt,
  profile: Profile,
): Promise<string | null> {
  const valid = (profile.emails ?? []).flatMap((email) => emailOf({ email }) ?? []);
  const own = valid.filter((email) => isInDomains(provider.rules, email));
  const candidates = own.length > 0 ? own : valid;
  const source = { protocol: provider.protocol, issuer: attempt.issuer };
  let unused: string | undefined;
  for (const email of candidates) {
    const person = await personByEmail(db, email);
    if (person === null) unused ??= email;
    else if ((await subjectOfExternal(db, source, person.id)) === null) return email;
  }
  return unused ?? candidates[0] ?? profile.email;
}

/**
 * Removes the roles that the provider no longer grants, as soon as it has answered. This can't wait for the sign-in, because a
 * refused sign-in changes nothing.
 */
async function followDemotion(step: Step<SsoTables>, open: OpenAttempt): Promise<void> {
  if (open.attempt.purpose === "test") return;
  const { profile, identity } = vouchedFor(open);
  const { rules } = open.provider;
  const person = await personOfExternal(step.tx, identity);
  if (person === null || lacksGroups(rules, profile.claims)) return;
  const roles = rolesOf(rules, profile.claims);
  if (rules.syncsRoles && roles.length === 0)
    await followExternalRoles(step, person, ["student"], identity.issuer);
  else if (rules.roleRules.length > 0) await withdrawExternalRoles(step, person, roles, identity.issuer);
}
