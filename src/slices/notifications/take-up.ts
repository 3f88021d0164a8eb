/**
 * Decides which emails to send. A person's notifications are combined: a burst becomes two emails, one immediately and
 * one after a pause, and beyond the daily limit they go into the digest. So no one is flooded, and nothing is sent
 * twice.
 */

import { minuteMs } from "#base/time-units.ts";
import { restUntilDue } from "#kernel/declare/slice-schedule.ts";
import type { Step } from "#kernel/declare/step.ts";
import { budgetOf } from "./budget.ts";
import { nextDigest } from "./mail-time.ts";
import { preferencesOfPeople } from "./preferences.ts";
import { sendNotifications } from "./send-notifications.ts";
import { type NotificationsTables, schedule } from "./tables.ts";

/** The pause between two emails to one person, except digests. */
export const pauseMs = 10 * minuteMs;
/** Notifications whose people one run handles, earliest first. */
const notificationsPerRun = 200;
/** Notifications per email. The rest go into another one. */
const notificationsPerStep = 200;

/** Prepares emails that are due, with a job for each. */
export const mailNotifications = schedule({
  name: "notifications.mailNotifications",
  everyMs: 15_000,
  async run({ read, write, now }) {
    const due = await read((db) =>
      db
        .selectFrom((first) =>
          // Sorted by time only. Sorting by person would read all notifications of the school each time.
          first
            .selectFrom("notifications")
            .select("person_id")
            .where("mail_at", "<=", now)
            .orderBy("mail_at")
            .limit(notificationsPerRun)
            .as("due"),
        )
        .select("person_id")
        .distinct()
        .execute(),
    );
    for (const { person_id } of due) await write((step) => takeUp(step, person_id));
    return due.length > 0 || restUntilDue(read, "notifications", "mail_at");
  },
});

/** Creates an email with everything that is due for one person, or postpones it. */
async function takeUp(
  { tx, now, newId, enqueue }: Step<NotificationsTables>,
  personId: string,
): Promise<void> {
  const due = await tx
    .selectFrom("notifications")
    .select(["id", "mail_as"])
    .where("person_id", "=", personId)
    .where("mail_at", "<=", now)
    .orderBy("mail_at")
    .limit(notificationsPerStep)
    .execute();
  if (due.length === 0) return;
  const ids = due.map(({ id }) => id);
  const isDigest = due.some(({ mail_as }) => mail_as === "digest");
  if (!isDigest) {
    const later = await putOff(tx, personId, now);
    if (later !== null) {
      await tx.updateTable("notifications").set(later).where("id", "in", ids).execute();
      return;
    }
  }
  const mailId = newId();
  await tx
    .insertInto("notification_mails")
    .values({ id: mailId, person_id: personId, is_digest: isDigest, made_at: now, ended_at: null })
    .execute();
  await tx
    .updateTable("notifications")
    .set({ mail_id: mailId, mail_at: null })
    .where("id", "in", ids)
    .execute();
  await enqueue(sendNotifications, { mailId });
}

/** Until when an email that isn't a digest has to wait, if at all. */
async function putOff(
  tx: Step<NotificationsTables>["tx"],
  personId: string,
  now: number,
): Promise<{ mail_at: number; mail_as: "at_once" | "digest" } | null> {
  const { canMail, lastMailAt } = await budgetOf(tx, personId, now);
  if (!canMail) {
    const preferences = (await preferencesOfPeople(tx, [personId])).get(personId);
    if (preferences !== undefined) return { mail_at: nextDigest(now, preferences), mail_as: "digest" };
  }
  const pausedUntil = (lastMailAt ?? 0) + pauseMs;
  return pausedUntil > now ? { mail_at: pausedUntil, mail_as: "at_once" } : null;
}
