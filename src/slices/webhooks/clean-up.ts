/** Deletes old messages. */
import { hourMs } from "#base/time-units.ts";
import { eventRetentionMs } from "#kernel/events/event-log.ts";
import { schedule } from "./tables.ts";

export const cleanUp = schedule({
  name: "webhooks.cleanUp",
  everyMs: hourMs,
  run: ({ write, now }) =>
    write(async ({ tx }) => {
      const old = await tx
        .selectFrom("webhook_messages")
        .select("id")
        .where("occurred_at", "<", now - eventRetentionMs)
        .where("state", "!=", "pending")
        .limit(400)
        .execute();
      const ids = old.map(({ id }) => id);
      if (ids.length > 0) await tx.deleteFrom("webhook_messages").where("id", "in", ids).execute();
      return ids.length > 0;
    }),
});
