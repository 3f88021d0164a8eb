/** The tables of the chat slice. */

import { z } from "zod";
import { textAttachmentColumns } from "#kernel/attachments/text-attachments.ts";
import { flag, integer, json, text } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import {
  ChatCitation,
  type DirectMessages,
  type MessageState,
  type ReactionName,
  type RoomKind,
} from "./schema.ts";

export const chatTables = declareTables({
  /** Everyone who listens to a room depends on this row, so it must not change with each message. */
  chat_rooms: table({
    columns: {
      id: text,
      course_id: text,
      kind: text.as<RoomKind>(),
      /** Empty for rooms that are named after their group or the other person. */
      name: text,
      /** If set, the only students in it are those of this group. */
      group_id: text.orNull,
      created_at: integer,
      /** Since when it can only be read. */
      closed_at: integer.orNull,
      /** Since when a job has been deleting it. */
      removed_at: integer.orNull,
    },
    key: ["id"],
    indexes: { chat_rooms_by_course: ["course_id", "kind"] },
    personal: [],
  }),

  /** The `seq` of each room's latest message. Posting updates it, which puts a room's messages in order. */
  chat_counters: table({
    columns: { course_id: text, room_id: text, last_seq: integer },
    key: ["course_id", "room_id"],
    distributedBy: "course_id",
    personal: [],
  }),

  /** Only `messages/message-store.ts` reads and writes `body`, which is encrypted. */
  chat_messages: table({
    columns: {
      id: text,
      course_id: text,
      room_id: text,
      /** Counts from 1 in each room. */
      seq: integer,
      /** Grows with every change, including reactions, so that pages can tell which copy is newer. */
      version: integer,
      /** Null for the tutor. */
      author_id: text.orNull,
      body: text,
      /** The tutor's citations. */
      citations: json(z.array(ChatCitation)).orNull,
      reply_to_seq: integer.orNull,
      state: text.as<MessageState>(),
      created_at: integer,
      edited_at: integer.orNull,
    },
    key: ["id"],
    unique: { chat_messages_in_order: ["course_id", "room_id", "seq"] },
    indexes: { chat_messages_by_author: ["author_id"] },
    distributedBy: "course_id",
    personal: ["author_id", "body"],
    encrypted: ["body"],
    person: { theirs: ["author_id"], isPartlyPrivate: true, shown: { by: "messages" }, inView: true },
  }),

  chat_reactions: table({
    columns: { course_id: text, message_id: text, person_id: text, reaction: text.as<ReactionName>() },
    key: ["course_id", "message_id", "person_id", "reaction"],
    indexes: { chat_reactions_by_person: ["person_id"] },
    distributedBy: "course_id",
    personal: ["person_id"],
    person: {
      theirs: ["person_id"],
      isPartlyPrivate: true,
      shown: "Reactions to chat messages",
      inView: false,
    },
  }),

  /** What is known about one person in one room. It gives no access, and without a row everything is 0. */
  chat_members: table({
    columns: {
      course_id: text,
      room_id: text,
      person_id: text,
      read_seq: integer,
      is_muted: flag,
      is_banned: flag,
    },
    assistantsMay: "do anything",
    key: ["course_id", "room_id", "person_id"],
    indexes: { chat_members_by_person: ["person_id"] },
    distributedBy: "course_id",
    personal: ["person_id"],
    person: {
      theirs: ["person_id"],
      isPartlyPrivate: true,
      shown: "Chat rooms read or muted",
      leaveOut: ["room_id"],
      inView: false,
    },
  }),

  /** The two people of a direct conversation. No one else can read it. */
  chat_direct_members: table({
    columns: { room_id: text, person_id: text, course_id: text },
    key: ["room_id", "person_id"],
    parent: { table: "chat_rooms", column: "room_id" },
    indexes: { chat_direct_members_by_person: ["person_id", "course_id"] },
    personal: ["person_id"],
    // An admin could merge an account into their own. So its direct conversations stay with the other person only.
    person: { theirs: ["person_id"], shown: "Direct conversations", isPrivate: true },
  }),

  chat_files: table({
    columns: {
      ...textAttachmentColumns,
      /** Both are null until the message is sent. */
      room_id: text.orNull,
      message_id: text.orNull,
    },
    key: ["id"],
    indexes: {
      chat_files_by_message: ["message_id", "added_at"],
      chat_files_by_course: ["course_id"],
      chat_files_by_person: ["added_by"],
    },
    personal: ["added_by", "file_name"],
    person: { theirs: ["added_by"], isPartlyPrivate: true, shown: { by: "files" }, inView: true },
  }),

  /** One row, once an admin has changed the default. */
  chat_settings: table({
    columns: { id: text.as<"school">(), direct_messages: text.as<DirectMessages>() },
    key: ["id"],
    personal: [],
  }),

  /** A student who can only read the chat of a course, and write to its staff directly. */
  chat_muted_students: table({
    columns: { course_id: text, person_id: text, muted_by: text, muted_at: integer },
    assistantsMay: "do anything",
    key: ["course_id", "person_id"],
    personal: ["person_id", "muted_by"],
    person: {
      theirs: ["person_id"],
      authored: ["muted_by"],
      shown: "Muted in the chat of a course",
      inView: true,
    },
  }),

  /** `person_id` wants no direct messages from `blocked_id`, in any course. Merging accounts can leave a pair twice. */
  chat_blocks: table({
    columns: { id: text, person_id: text, blocked_id: text },
    key: ["id"],
    indexes: { chat_blocks_by_person: ["person_id", "blocked_id"] },
    personal: ["person_id", "blocked_id"],
    // A block only belongs to the person who set it, so that no other export reveals it.
    person: { theirs: ["person_id"], authored: ["blocked_id"], shown: "Blocked people", isPrivate: true },
  }),
});

export type ChatTables = RowsOf<typeof chatTables>;
export type ChatRoomsTable = ChatTables["chat_rooms"];
export type ChatMessagesTable = ChatTables["chat_messages"];
export type ChatMembersTable = ChatTables["chat_members"];
export type ChatFilesTable = ChatTables["chat_files"];

/** Declares an operation with these tables. */
export const operation = operationFor<ChatTables>();
/** Declares a job with these tables. */
export const job = jobFor<ChatTables>();
