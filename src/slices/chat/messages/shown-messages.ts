/** Turns stored messages into what people see. History and the topic both use this. */

import { lookUp } from "#base/look-up.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { evenInView } from "#kernel/access/private-tables.ts";
import { plainText } from "#shared/text/plain-text.ts";
import { rolesIn, staffRoles } from "#slices/courses/api.ts";
import { namesOf } from "#slices/identity/api.ts";
import type { RoomKey } from "../rooms/members.ts";
import { type ChatMessage, ReactionName } from "../schema.ts";
import type { ChatTables } from "../tables.ts";
import { chatFileOf, chatFiles } from "./files.ts";
import { messagesIn, type StoredMessage } from "./message-store.ts";

const excerptLength = 120;

/** Takes a few queries, however many messages there are. `readerId` only decides which reactions are theirs. */
export async function shownMessages(
  database: Database,
  room: RoomKey,
  messages: readonly StoredMessage[],
  readerId: string | null,
): Promise<ChatMessage[]> {
  const readable = messages.filter(({ state }) => state === "shown");
  const ids = readable.map(({ id }) => id);
  const quotedSeqs = readable.flatMap((message) => message.reply_to_seq ?? []);
  const quoted =
    quotedSeqs.length === 0
      ? []
      : await messagesIn(database, room, (all) => all.where("seq", "in", quotedSeqs));
  const authorIds = [...new Set([...messages, ...quoted].flatMap((message) => message.author_id ?? []))];
  const nameOf = await namesOf(database, authorIds);
  const roles = await rolesIn(database, room.course_id, authorIds);
  const files = await chatFiles.list(tablesOf<ChatTables>(database), { message_id: ids });
  // A message at version 1 has no reactions. Skipping it saves each node a query for every new message.
  const changedIds = readable.filter(({ version }) => version > 1).map(({ id }) => id);
  const reactions = await countReactions(database, room, changedIds, readerId);

  const authorOf = (message: StoredMessage | undefined) =>
    message?.author_id == null ? null : { personId: message.author_id, name: nameOf(message.author_id) };
  const replyTo = (seq: number) => {
    const parent = quoted.find((each) => each.seq === seq);
    const excerpt = parent?.state === "shown" ? excerptOf(parent.text) : null;
    return { seq, author: authorOf(parent), excerpt };
  };
  return messages.map((message) => {
    const isShown = message.state === "shown";
    return {
      messageId: message.id,
      seq: message.seq,
      version: message.version,
      state: message.state,
      author: authorOf(message),
      isFromStaff: staffRoles.some((role) => role === lookUp(roles, message.author_id)),
      text: isShown ? message.text : "",
      citations: isShown ? (message.citations ?? []) : [],
      files: files.filter((file) => file.message_id === message.id).map(chatFileOf),
      replyTo: isShown && message.reply_to_seq !== null ? replyTo(message.reply_to_seq) : null,
      reactions: reactions.get(message.id) ?? [],
      createdAt: message.created_at,
      editedAt: message.edited_at,
    };
  });
}

function excerptOf(text: string): string {
  const start = plainText(text.slice(0, 4 * excerptLength)).replaceAll(/\s+/g, " ");
  return [...start].slice(0, excerptLength).join("").toWellFormed();
}

async function countReactions(
  database: Database,
  room: RoomKey,
  messageIds: readonly string[],
  readerId: string | null,
): Promise<ReadonlyMap<string, ChatMessage["reactions"]>> {
  if (messageIds.length === 0) return new Map();
  const rows = await tablesOf<ChatTables>(evenInView(database))
    .selectFrom("chat_reactions")
    .select(({ fn, eb }) => [
      "message_id",
      "reaction",
      fn.countAll().as("count"),
      // In SQL, nothing equals null, so without a reader none is theirs.
      fn.max(eb.case().when("person_id", "=", readerId).then(1).else(0).end()).as("mine"),
    ])
    .where("course_id", "=", room.course_id)
    .where("message_id", "in", messageIds)
    .groupBy(["message_id", "reaction"])
    .execute();
  const order = ReactionName.options;
  rows.sort((one, other) => order.indexOf(one.reaction) - order.indexOf(other.reaction));
  return new Map(
    [...Map.groupBy(rows, (row) => row.message_id)].map(([id, own]) => [
      id,
      own.map(({ reaction, count, mine }) => ({
        reaction,
        count: Number(count),
        isMine: Number(mine) === 1,
      })),
    ]),
  );
}
