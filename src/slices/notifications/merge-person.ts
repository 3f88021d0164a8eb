/** Merges the notifications of two accounts of one person: what either has read is read. */
import type { AccountMerge } from "#kernel/declare/person-life.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { NotificationsTables } from "./tables.ts";

const rowsPerStep = 100;

/** Merges the next notifications that both accounts got for the same event. Returns whether there are more. */
export async function mergeInNotifications(
  { tx }: Step<NotificationsTables>,
  { from, into }: AccountMerge,
): Promise<boolean> {
  const notificationsOf = (personId: string) =>
    tx.selectFrom("notifications").where("person_id", "=", personId);
  // No join, because on Citus the two accounts can be on different shards.
  const both = await notificationsOf(from)
    .select(["id", "event_key", "read_at"])
    .where("event_key", "in", notificationsOf(into).select("event_key"))
    .limit(rowsPerStep)
    .execute();
  for (const { id, event_key, read_at } of both) {
    await tx.deleteFrom("notifications").where("person_id", "=", from).where("id", "=", id).execute();
    if (read_at !== null)
      await tx
        .updateTable("notifications")
        .set({ read_at })
        .where("person_id", "=", into)
        .where("event_key", "=", event_key)
        .where("read_at", "is", null)
        .execute();
  }
  return both.length === rowsPerStep;
}
