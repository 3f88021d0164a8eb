/** The devices that get push notifications. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import { isLocked, privateDataLocked } from "#kernel/access/view.ts";
import { isForWholePerson } from "#kernel/declare/actor.ts";
import { both, denyForbidden, type Policy } from "#kernel/declare/policy.ts";
import type { TokenSealer } from "#kernel/declare/services.ts";
import { decideNoInstructorReset, signedInThemselves } from "#slices/identity/api.ts";
import type { NotificationsTables } from "../tables.ts";

/** A device gets all of a person's notifications, so its session must have all of their rights. */
export const signedInFully: Policy<unknown> = {
  claim: `${signedInThemselves.claim}, with all rights of the account`,
  async decide(question) {
    const { actor } = question;
    const decision = await signedInThemselves.decide(question);
    if (isLocked(actor)) return privateDataLocked;
    if (!decision.allowed || actor.kind !== "person" || isForWholePerson(actor)) return decision;
    // If an instructor has reset this password, say so, because advising them to sign in on the web wouldn't help.
    const afterReset = await decideNoInstructorReset(question.database, actor.personId);
    return both(decision, afterReset.allowed ? denyForbidden("Sign in on the web to do this.") : afterReset);
  },
};

/** The school's private key. It comes from the master key, so it's the same on every node and is never stored. */
export function vapidSecret(tokens: Pick<TokenSealer, "secretFor">): Uint8Array {
  return tokens.secretFor("web push", "vapid");
}

/** Those of the people who have turned on push notifications on some device. */
export async function subscribersAmong(
  database: Database,
  personIds: readonly string[],
): Promise<ReadonlySet<string>> {
  const rows = await tablesOf<NotificationsTables>(database)
    .selectFrom("push_subscriptions")
    .select("person_id")
    .where("person_id", "in", personIds)
    .execute();
  return new Set(rows.map((row) => row.person_id));
}
