/** Merges the notifications of two accounts of one person: what either has read is read. */
import type { AccountMerge } from "#kernel/declare/person-life.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { NoticesTables } from "./tables.ts";

const rowsPerStep = 100;

/** Merges the next notifications that both accounts got for the same event. Returns whether there are more. */
export async function mergeInNotices(
  { tx }: Step<NoticesTables>,
  { from, into }: AccountMerge,
): Promise<boolean> {
  const noticesOf = (personId: string) => tx.selectFrom("notices").where("person_id", "=", personId);
  // No join, because on Citus the two accounts can be on different shards.
  const both = await noticesOf(from)
    .select(["id", "event_key", "read_at"])
    .where("event_key", "in", noticesOf(into).select("event_key"))
    .limit(rowsPerStep)
    .execute();
  for (const { id, event_key, read_at } of both) {
    await tx.deleteFrom("notices").where("person_id", "=", from).where("id", "=", id).execute();
    if (read_at !== null)
      await tx
        .updateTable("notices")
        .set({ read_at })
        .where("person_id", "=", into)
        .where("event_key", "=", event_key)
        .where("read_at", "is", null)
        .execute();
  }
  return both.length === rowsPerStep;
}
