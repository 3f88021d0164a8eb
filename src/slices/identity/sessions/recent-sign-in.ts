/** A proof that works for every account, with or without a password: its owner has just signed in. */

import { minuteMs } from "#base/time-units.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { findPerson } from "../people/people.ts";
import type { IdentityTables } from "../tables.ts";

const recentMs = 10 * minuteMs;

export const recentSignInRefusals = { sign_in_again: "forbidden" } as const;

/**
 * Refuses older sessions. For changes to sign-in, which must take more than an unlocked screen. It also refuses a
 * session that lacks roles of its account, because a new way to sign in would have them. One from an LTI launch
 * would lack them after a promotion.
 */
export async function requireRecentSignIn(database: Database, actor: Actor, now: number): Promise<void> {
  const db = tablesOf<IdentityTables>(database);
  const { sessionId, personId, roles, scope } = personOf(actor);
  const session = await db
    .selectFrom("sessions")
    .select("opened_at")
    .where("id", "=", sessionId)
    .executeTakeFirst();
  const isLimited = scope === "launch" || (await findPerson(db, personId))?.roles.length !== roles.length;
  if (session === undefined || session.opened_at + recentMs <= now || isLimited)
    throw new Refusal("sign_in_again", "To confirm that it's you, sign in again first.", {
      kind: "forbidden",
    });
}
