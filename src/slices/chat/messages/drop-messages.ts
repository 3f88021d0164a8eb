/** Deletes messages without leaving a note: with their room, their course or their author. */
import type { Step } from "#kernel/declare/step.ts";
import { messageStateChanged } from "../events.ts";
import type { ChatRoomsTable, ChatTables } from "../tables.ts";
import { chatFiles } from "./files.ts";
import { eventFacts, type StoredMessage } from "./message-store.ts";

const reactionsPerStep = 300;

/**
 * Deletes up to 100 messages of a room. Their files and reactions go first, so it can take several steps. Returns
 * whether it has to be called again.
 */
export async function dropMessages(
  step: Step<ChatTables>,
  room: ChatRoomsTable,
  messages: readonly Pick<StoredMessage, "id" | "seq">[],
): Promise<boolean> {
  const { tx, emit } = step;
  const ids = messages.map(({ id }) => id);
  if ((await chatFiles.drop(step, { message_id: ids })) > 0) return true;
  const reactions = await tx
    .selectFrom("chat_reactions")
    .selectAll()
    .where("course_id", "=", room.course_id)
    .where("message_id", "in", ids)
    .limit(reactionsPerStep)
    .execute();
  for (const reaction of reactions)
    await tx
      .deleteFrom("chat_reactions")
      .where((row) => row.and(reaction))
      .execute();
  if (reactions.length > 0) return true;
  await tx
    .deleteFrom("chat_messages")
    .where("course_id", "=", room.course_id)
    .where("id", "in", ids)
    .execute();
  // Open pages and the search index have copies.
  for (const message of messages) emit(messageStateChanged, eventFacts(room, message));
  return false;
}
