/** Deletes old notifications, emails, pushes and reminders, a limited number at a time. */

import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { lanes } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import { retentionRuleFor } from "#slices/consent/api.ts";
import { notificationRetentionMs } from "./schema.ts";
import { job, type NotificationsTables } from "./tables.ts";

const chunkMax = 150;

export const trimNotifications = job({
  name: "notifications.trimNotifications",
  title: "Delete old notifications",
  lane: lanes.bulk,
  everyMs: dayMs,
  inputSchema: z.object({}),
  async run({ write, signal }) {
    while (await write(trimSome)) signal.throwIfAborted();
    while (await write(trimPushes)) signal.throwIfAborted();
    return {};
  },
});

/** A school can keep them for a shorter time. */
export const notificationRetention = retentionRuleFor<NotificationsTables>()({
  kind: "notifications",
  daysMin: 30,
  daysMax: notificationRetentionMs / dayMs,
  atOnce: chunkMax,
  async expired(db, before, limit) {
    const rows = await db
      .selectFrom("notifications")
      .select("id")
      .where("created_at", "<", before)
      .limit(limit)
      .execute();
    return rows.map(({ id }) => id);
  },
  drop: ({ tx }, ids) => tx.deleteFrom("notifications").where("id", "in", ids).execute(),
});

/** Returns whether there may be more. */
async function trimSome({ tx, now }: Step<NotificationsTables>): Promise<boolean> {
  const before = now - notificationRetentionMs;
  const notifications = await tx
    .deleteFrom("notifications")
    .where("id", "in", (each) =>
      each.selectFrom("notifications").select("id").where("created_at", "<", before).limit(chunkMax),
    )
    .executeTakeFirst();
  const mails = await tx
    .deleteFrom("notification_mails")
    .where("id", "in", (each) =>
      each.selectFrom("notification_mails").select("id").where("made_at", "<", before).limit(chunkMax),
    )
    .executeTakeFirst();
  await tx.deleteFrom("reminders").where("reminded_at", "<", before).execute();
  return [notifications, mails].some(({ numDeletedRows }) => Number(numDeletedRows) === chunkMax);
}

/** Deletes old records of pushes. They're only needed for one day's budget. */
async function trimPushes({ tx, now }: Step<NotificationsTables>): Promise<boolean> {
  const { numDeletedRows } = await tx
    .deleteFrom("notification_pushes")
    .where("id", "in", (each) =>
      each
        .selectFrom("notification_pushes")
        .select("id")
        .where("made_at", "<", now - dayMs)
        .limit(chunkMax),
    )
    .executeTakeFirst();
  return Number(numDeletedRows) === chunkMax;
}
