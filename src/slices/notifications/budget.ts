/** How often Lyceum interrupts one person in a day, by push and by email together. The digest doesn't count. */
import type { Kysely } from "kysely";
import { dayMs } from "#base/time-units.ts";
import { alertsPerDayMax, mailsPerDayMax, minorPushesPerDayMax } from "./schema.ts";
import type { NotificationsTables } from "./tables.ts";

export interface Budget {
  readonly canMail: boolean;
  canPush(isUrgent: boolean): boolean;
  /** Milliseconds UTC, or null if there was none in the last day. */
  readonly lastMailAt: number | null;
  readonly lastPushAt: number | null;
}

/**
 * How many pushes and emails the person can still get, given the last 24 hours. Chat and other minor news can never use up the
 * whole budget.
 */
export async function budgetOf(
  db: Kysely<NotificationsTables>,
  personId: string,
  now: number,
): Promise<Budget> {
  const mails = await db
    .selectFrom("notification_mails")
    .select("made_at")
    .where("person_id", "=", personId)
    .where("is_digest", "=", false)
    .where("made_at", ">", now - dayMs)
    .orderBy("made_at", "desc")
    .execute();
  const pushes = await db
    .selectFrom("notification_pushes")
    .select(["made_at", "is_urgent"])
    .where("person_id", "=", personId)
    .where("made_at", ">", now - dayMs)
    .orderBy("made_at", "desc")
    .execute();
  const isLeft = mails.length + pushes.length < alertsPerDayMax;
  const minorPushes = pushes.filter(({ is_urgent }) => !is_urgent).length;
  return {
    canMail: isLeft && mails.length < mailsPerDayMax,
    canPush: (isUrgent) => isLeft && (isUrgent || minorPushes < minorPushesPerDayMax),
    lastMailAt: mails[0]?.made_at ?? null,
    lastPushAt: pushes[0]?.made_at ?? null,
  };
}
