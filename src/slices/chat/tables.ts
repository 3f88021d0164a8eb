/** The tables of the chat slice. */
import type { TextAttachmentColumns } from "#kernel/attachments/text-attachments.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { DirectMessages, MessageState, ReactionName, RoomKind } from "./schema.ts";

/** Everyone who listens to a room depends on this row, so it must not change with each message. */
export interface ChatRoomsTable {
  id: string;
  course_id: string;
  kind: RoomKind;
  /** Empty for rooms that are named after their group or the other person. */
  name: string;
  /** If set, the only students in it are those of this group. */
  group_id: string | null;
  created_at: number;
  /** Since when it can only be read. */
  closed_at: number | null;
  /** Since when a job has been deleting it. */
  removed_at: number | null;
}

/** The `seq` of each room's latest message. Posting updates it, which puts a room's messages in order. */
export interface ChatCountersTable {
  course_id: string;
  room_id: string;
  last_seq: number;
}

/** Only `messages/message-store.ts` reads and writes `body`, which is encrypted. */
export interface ChatMessagesTable {
  id: string;
  course_id: string;
  room_id: string;
  /** Counts from 1 in each room. */
  seq: number;
  /** Grows with every change, including reactions, so that pages can tell which copy is newer. */
  version: number;
  /** Null for the tutor. */
  author_id: string | null;
  body: string;
  /** The tutor's citations, as JSON. */
  citations: string | null;
  reply_to_seq: number | null;
  state: MessageState;
  created_at: number;
  edited_at: number | null;
}

export interface ChatReactionsTable {
  course_id: string;
  message_id: string;
  person_id: string;
  reaction: ReactionName;
}

/** What is known about one person in one room. It gives no access, and without a row everything is 0. */
export interface ChatMembersTable {
  course_id: string;
  room_id: string;
  person_id: string;
  read_seq: number;
  is_muted: 0 | 1;
  is_banned: 0 | 1;
}

/** The two people of a direct conversation. No one else can read it. */
export interface ChatDirectMembersTable {
  room_id: string;
  person_id: string;
  course_id: string;
}

export interface ChatFilesTable extends TextAttachmentColumns {
  /** Both are null until the message is sent. */
  room_id: string | null;
  message_id: string | null;
}

/** One row, once an admin has changed the default. */
export interface ChatSettingsTable {
  id: "school";
  direct_messages: DirectMessages;
}

/** A student who can only read the chat of a course, and write to its staff directly. */
export interface ChatMutedStudentsTable {
  course_id: string;
  person_id: string;
  muted_by: string;
  muted_at: number;
}

/** `person_id` wants no direct messages from `blocked_id`, in any course. Merging accounts can leave a pair twice. */
export interface ChatBlocksTable {
  id: string;
  person_id: string;
  blocked_id: string;
}

export interface ChatTables {
  chat_rooms: ChatRoomsTable;
  chat_counters: ChatCountersTable;
  chat_messages: ChatMessagesTable;
  chat_reactions: ChatReactionsTable;
  chat_members: ChatMembersTable;
  chat_direct_members: ChatDirectMembersTable;
  chat_files: ChatFilesTable;
  chat_settings: ChatSettingsTable;
  chat_muted_students: ChatMutedStudentsTable;
  chat_blocks: ChatBlocksTable;
}

/** All tables, with the columns that contain personal data. */
export const chatTables: Readonly<Record<keyof ChatTables, TableFacts>> = {
  chat_rooms: { personal: [] },
  chat_counters: { personal: [], distributedBy: "course_id" },
  chat_messages: { personal: ["author_id", "body"], encrypted: ["body"], distributedBy: "course_id" },
  chat_reactions: { personal: ["person_id"], distributedBy: "course_id" },
  chat_members: { personal: ["person_id"], distributedBy: "course_id" },
  chat_direct_members: { personal: ["person_id"] },
  chat_files: { personal: ["added_by", "file_name"] },
  chat_settings: { personal: [] },
  chat_muted_students: { personal: ["person_id", "muted_by"] },
  chat_blocks: { personal: ["person_id", "blocked_id"] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<ChatTables>();
/** Declares a job with these tables. */
export const job = jobFor<ChatTables>();
