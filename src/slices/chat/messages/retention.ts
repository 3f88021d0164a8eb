/** Messages are kept as long as their course, unless the school sets a period. */
import { present } from "#base/assert.ts";
import { firstIdAt } from "#kernel/audit/audit-search.ts";
import { retentionRuleFor } from "#slices/consent/api.ts";
import type { ChatTables } from "../tables.ts";
import { dropMessages } from "./drop-messages.ts";

export const messageRetention = retentionRuleFor<ChatTables>()({
  kind: "chat_messages",
  daysMin: 30,
  daysMax: null,
  atOnce: 100,
  // Ids start with their time, so this needs no other index.
  expired: (db, before, limit) =>
    db
      .selectFrom("chat_messages")
      .select(["id", "seq", "room_id"])
      .where("id", "<", firstIdAt(before))
      .orderBy("id")
      .limit(limit)
      .execute(),
  /** One room in each step. The others are found again. */
  async drop(step, messages) {
    const { room_id } = present(messages[0], "there is something to drop");
    const room = await step.tx
      .selectFrom("chat_rooms")
      .selectAll()
      .where("id", "=", room_id)
      .executeTakeFirstOrThrow();
    await dropMessages(
      step,
      room,
      messages.filter((message) => message.room_id === room_id),
    );
  },
});
