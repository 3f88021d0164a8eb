/**
 * Decides what to push, and when. A burst becomes two messages, one soon and one after a pause. Nothing is pushed that
 * was read or emailed, during quiet hours, or beyond the daily budget.
 */

import { minuteMs } from "#base/time-units.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { restUntilDue } from "#kernel/declare/slice-schedule.ts";
import type { Step } from "#kernel/declare/step.ts";
import { budgetOf } from "../budget.ts";
import { kindNamed } from "../kinds.ts";
import { afterQuiet } from "../mail-time.ts";
import { preferencesOfPeople } from "../preferences.ts";
import { type NotificationsTables, schedule } from "../tables.ts";
import { sendPushJob } from "./send-push.ts";

/** A push waits this long, because someone who has the page open will have read the notification by then. */
export const pushDelayMs = 5_000;
/** An email that would go out immediately waits this long for the push, and is only sent if that has failed. */
export const mailAfterPushMs = 5 * minuteMs;
/** The time between two pushes to one person. */
export const pushPauseMs = { urgent: 60_000, minor: 10 * minuteMs } as const;
const waitingPerRun = 200;
const waitingPerStep = 100;

export const pushNotifications = schedule({
  name: "notifications.pushNotifications",
  everyMs: 5_000,
  async run({ read, write, now, services: { slices } }) {
    const due = await read(async (db) =>
      db
        .selectFrom("waiting_pushes")
        .select("person_id")
        .where("due_at", "<=", now)
        .orderBy("due_at")
        .limit(waitingPerRun)
        .execute(),
    );
    for (const personId of new Set(due.map((row) => row.person_id)))
      await write((step) => pushTo(step, slices, personId));
    return due.length > 0 || restUntilDue(read, "waiting_pushes", "due_at");
  },
});

/** Pushes everything that waits for one person in one message, or postpones it. */
async function pushTo(
  step: Step<NotificationsTables>,
  slices: Contributors,
  personId: string,
): Promise<void> {
  const { tx, now, newId, enqueue } = step;
  const waiting = await tx
    .selectFrom("waiting_pushes")
    .select("notification_id")
    .where("person_id", "=", personId)
    .orderBy("due_at")
    .limit(waitingPerStep)
    .execute();
  const ids = waiting.map((row) => row.notification_id);
  if (ids.length === 0) return;
  const notifications = await tx
    .selectFrom("notifications")
    .select(["id", "kind"])
    .where("person_id", "=", personId)
    .where("id", "in", ids)
    .where("read_at", "is", null)
    .where("mail_id", "is", null)
    .execute();
  // Kinds that are worth an email of their own by default.
  const isUrgent = notifications.some(({ kind }) => kindNamed(slices, kind).mail === "at_once");
  const budget = await budgetOf(tx, personId, now);
  const isWanted = notifications.length > 0 && budget.canPush(isUrgent);

  const preferences = (await preferencesOfPeople(tx, [personId])).get(personId);
  const pausedUntil = Math.max(now, (budget.lastPushAt ?? 0) + pushPauseMs[isUrgent ? "urgent" : "minor"]);
  const dueAt = preferences === undefined ? pausedUntil : afterQuiet(pausedUntil, preferences);
  if (isWanted && dueAt > now) {
    await tx
      .updateTable("waiting_pushes")
      .set({ due_at: dueAt })
      .where("person_id", "=", personId)
      .where("notification_id", "in", ids)
      .execute();
    return;
  }
  await tx
    .deleteFrom("waiting_pushes")
    .where("person_id", "=", personId)
    .where("notification_id", "in", ids)
    .execute();
  const devices = await tx
    .selectFrom("push_subscriptions")
    .select("id")
    .where("person_id", "=", personId)
    .execute();
  if (!isWanted || devices.length === 0) return;
  await tx
    .insertInto("notification_pushes")
    .values({ id: newId(), person_id: personId, is_urgent: isUrgent, made_at: now })
    .execute();
  // A job for each device, so that retrying one doesn't repeat the message on the others.
  for (const device of devices)
    await enqueue(sendPushJob, {
      subscriptionId: device.id,
      notificationIds: notifications.map(({ id }) => id),
      isUrgent,
    });
}
