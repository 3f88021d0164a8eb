/** The only place that reads or writes the text of messages. Everything else gets it from here as `text`. */

import type { SelectQueryBuilder } from "kysely";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { encryptedTexts } from "#kernel/encryption/encrypted-texts.ts";
import { type MessageFacts, messagePosted } from "../events.ts";
import type { RoomKey } from "../rooms/members.ts";
import type { AnyStep } from "../rooms/rooms.ts";
import type { ChatCitation } from "../schema.ts";
import { type ChatMessagesTable, type ChatRoomsTable, type ChatTables, chatTables } from "../tables.ts";

/** Messages are encrypted in all rooms, not only in direct conversations, so that there is one way to read them. */
const messageTexts = encryptedTexts(chatTables, "chat_messages");

export interface StoredMessage extends Omit<ChatMessagesTable, "body"> {
  /** Empty once it's deleted. A hidden message keeps it for moderators. */
  readonly text: string;
}

type Selection = SelectQueryBuilder<ChatTables, "chat_messages", object>;

/** The messages that `narrow` chooses. Name the course if you can, so that only one shard is asked. */
export async function readMessages(
  database: Database,
  narrow: (messages: Selection) => Selection,
): Promise<StoredMessage[]> {
  const rows = await narrow(tablesOf<ChatTables>(database).selectFrom("chat_messages")).selectAll().execute();
  return (await messageTexts.decrypt(database, rows)).map(({ body, ...row }) => ({ ...row, text: body }));
}

/** The same within one room. */
export function messagesIn(
  database: Database,
  room: RoomKey,
  narrow: (messages: Selection) => Selection,
): Promise<StoredMessage[]> {
  return readMessages(database, (all) =>
    narrow(all.where("course_id", "=", room.course_id).where("room_id", "=", room.id)),
  );
}

export async function findMessage(
  database: Database,
  room: RoomKey,
  messageId: string,
): Promise<StoredMessage | undefined> {
  return (await messagesIn(database, room, (messages) => messages.where("id", "=", messageId)))[0];
}

export async function lastSeqOf(database: Database, room: RoomKey): Promise<number> {
  const counter = await tablesOf<ChatTables>(database)
    .selectFrom("chat_counters")
    .select("last_seq")
    .where("course_id", "=", room.course_id)
    .where("room_id", "=", room.id)
    .executeTakeFirst();
  return counter?.last_seq ?? 0;
}

export interface NewMessage {
  /** Null for the tutor. */
  readonly authorId: string | null;
  readonly text: string;
  readonly replyToSeq: number | null;
  readonly citations?: readonly ChatCitation[];
}

/** Adds a message at the end of a room, and tells everyone who listens. */
export async function appendMessage(
  { tx, now, newId, emit }: AnyStep,
  room: ChatRoomsTable,
  { authorId, text, replyToSeq, citations }: NewMessage,
): Promise<MessageFacts> {
  const db = tablesOf<ChatTables>(tx);
  const { last_seq: seq } = await db
    .updateTable("chat_counters")
    .set((counter) => ({ last_seq: counter("last_seq", "+", 1) }))
    .where("course_id", "=", room.course_id)
    .where("room_id", "=", room.id)
    .returning("last_seq")
    .executeTakeFirstOrThrow();
  const id = newId();
  await db
    .insertInto("chat_messages")
    .values({
      id,
      course_id: room.course_id,
      room_id: room.id,
      seq,
      version: 1,
      author_id: authorId,
      ...(await messageTexts.encrypt(tx, id, { body: text })),
      citations: citations === undefined ? null : [...citations],
      reply_to_seq: replyToSeq,
      state: "shown",
      created_at: now,
      edited_at: null,
    })
    .execute();
  const facts = eventFacts(room, { id, seq });
  emit(messagePosted, { ...facts, isFromTutor: authorId === null });
  return facts;
}

/** Saves the next version of a message. The caller emits the event. */
export async function updateMessage(
  database: Database,
  message: StoredMessage,
  { text, ...columns }: Partial<Pick<StoredMessage, "text" | "citations" | "state" | "edited_at">> = {},
): Promise<void> {
  const body = text === undefined ? {} : await messageTexts.encrypt(database, message.id, { body: text });
  await tablesOf<ChatTables>(database)
    .updateTable("chat_messages")
    .set({ ...columns, ...body, version: message.version + 1 })
    .where("course_id", "=", message.course_id)
    .where("id", "=", message.id)
    .execute();
}

export function eventFacts(
  room: ChatRoomsTable,
  { id, seq }: Pick<StoredMessage, "id" | "seq">,
): MessageFacts {
  return { courseId: room.course_id, roomId: room.id, roomKind: room.kind, messageId: id, seq };
}
