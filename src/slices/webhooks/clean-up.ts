/** Deletes messages: old ones, and those about a course that is deleted. */
import type { Kysely } from "kysely";
import { hourMs } from "#base/time-units.ts";
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { eventRetentionMs } from "#kernel/events/event-log.ts";
import { schedule, type WebhooksTables } from "./tables.ts";

const someMessages = (db: Kysely<WebhooksTables>) =>
  db.selectFrom("webhook_messages").select("id").limit(400);

/** Returns whether there were any. */
async function drop(tx: Kysely<WebhooksTables>, messages: ReturnType<typeof someMessages>): Promise<boolean> {
  const ids = (await messages.execute()).map(({ id }) => id);
  if (ids.length > 0) await tx.deleteFrom("webhook_messages").where("id", "in", ids).execute();
  return ids.length > 0;
}

export const cleanUp = schedule({
  name: "webhooks.cleanUp",
  everyMs: hourMs,
  run: ({ write, now }) =>
    write(({ tx }) =>
      drop(
        tx,
        someMessages(tx)
          .where("occurred_at", "<", now - eventRetentionMs)
          .where("state", "!=", "pending"),
      ),
    ),
});

export const webhooksLife = courseLifeFor<WebhooksTables>()({
  purge: ({ tx }, courseId) => drop(tx, someMessages(tx).where("course_id", "=", courseId)),
});
