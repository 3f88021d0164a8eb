/** The tables of the forum slice. */

import { z } from "zod";
import { textAttachmentColumns } from "#kernel/attachments/text-attachments.ts";
import { flag, integer, json, type RowOf, text, versioned } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import {
  type AuthorRole,
  Category,
  PollInput,
  type PostKind,
  type ThreadState,
  type Visibility,
} from "./schema.ts";

/** Someone's vote for a thread or reply, or that they follow a thread. */
const markColumns = { id: text, course_id: text, post_id: text, person_id: text };
export type MarksTable = RowOf<typeof markColumns>;

export const forumTables = declareTables({
  /** A thread. In a discussion, `assignment_id` is the assignment that grades it, and `state` is never `open`. */
  threads: table({
    columns: {
      id: text,
      course_id: text,
      asker_id: text,
      material_id: text.orNull,
      page: integer.orNull,
      assignment_id: text.orNull,
      title: text,
      body: text,
      state: text.as<ThreadState>(),
      /** The order in lists: 0 open, 1 answered, 2 closed. */
      state_rank: integer.as<0 | 1 | 2>(),
      /** The ascending order within a state: open ones by waiting time, others by latest change. */
      order_key: integer,
      waiting_since: integer.orNull,
      /** Including follow-ups. */
      reply_count: integer,
      created_at: integer,
      updated_at: integer,
      visibility: text.as<Visibility>().withDefault("staff"),
      /** Whether classmates don't see who asked. Instructors always do. */
      anonymous: flag.withDefault(false),
      /** How many classmates said "me too". */
      same_count: integer.withDefault(0),
      version: integer.withDefault(1),
      edited_at: integer.orNull,
      /** The question whose answers and state apply to this one. */
      merged_into: text.orNull,
      /** The state to restore if the merge is undone. */
      state_before_merge: text.as<ThreadState>().orNull,
      waiting_before_merge: integer.orNull,
      /** The question that it was merged into before a follow-up. Answers from that time stay visible here. */
      shared_from: text.orNull,
      shared_until: integer.orNull,
      /** Null for a question. */
      kind: text.as<"discussion">().orNull,
      /** Whether someone who teaches started it. */
      by_staff: flag.orNull,
      /** One of the `categories` in the settings, or one that was removed since. */
      category_id: text.orNull,
      pinned_at: integer.orNull,
      poll: json(PollInput).orNull,
      /** Set while a moderator hides it. Its `visibility` is then `staff`. */
      visibility_before_hiding: text.as<Visibility>().orNull,
    },
    key: ["id"],
    indexes: {
      threads_by_course: ["course_id", "state_rank", "order_key", "id"],
      threads_by_asker: ["asker_id", "state_rank", "order_key", "id"],
      threads_by_merge: ["merged_into"],
      threads_by_activity: ["course_id", "updated_at", "id"],
    },
    personal: ["asker_id", "title", "body", "poll"],
    person: { theirs: ["asker_id"], shown: { by: "threads" }, inView: true },
  }),

  replies: table({
    columns: {
      id: text,
      thread_id: text,
      author_id: text,
      body: text,
      created_at: integer,
      /** `follow_up`: by the student who asked. */
      kind: text.as<PostKind>().withDefault("answer"),
      author_role: text.as<AuthorRole>().withDefault("staff"),
      endorsed_by: text.orNull,
      endorsed_at: integer.orNull,
      version: integer.withDefault(1),
      edited_at: integer.orNull,
      /** The reply that it responds to. */
      reply_to: text.orNull,
      anonymous: flag.orNull,
      /** When a moderator hid it. */
      hidden_at: integer.orNull,
    },
    key: ["id"],
    parent: { table: "threads", column: "thread_id" },
    indexes: { replies_by_thread: ["thread_id", "id"] },
    personal: ["author_id", "body", "endorsed_by"],
    person: { theirs: ["author_id"], authored: ["endorsed_by"], shown: { by: "replies" }, inView: true },
  }),

  /** A classmate who said "me too". */
  same_questions: table({
    columns: { thread_id: text, person_id: text, added_at: integer },
    key: ["thread_id", "person_id"],
    parent: { table: "threads", column: "thread_id" },
    indexes: { same_questions_by_person: ["person_id"] },
    personal: ["person_id"],
    person: { theirs: ["person_id"], shown: "Questions marked as theirs too", inView: false },
  }),

  /** An earlier version of a question or answer. */
  thread_revisions: table({
    columns: {
      id: text,
      thread_id: text,
      reply_id: text.orNull,
      title: text.orNull,
      body: text,
      written_by: text,
      replaced_at: integer,
    },
    key: ["id"],
    parent: { table: "threads", column: "thread_id" },
    indexes: { thread_revisions_by_thread: ["thread_id", "id"] },
    personal: ["title", "body", "written_by"],
    person: { authored: ["written_by"], inView: true },
  }),

  /** An instructor who is writing an answer. */
  thread_answering: table({
    columns: { thread_id: text, person_id: text, since: integer },
    assistantsMay: "do anything",
    key: ["thread_id", "person_id"],
    parent: { table: "threads", column: "thread_id" },
    personal: ["person_id"],
    person: {
      theirs: ["person_id"],
      shown: { never: "only shows for a minute that someone is writing an answer" },
      inView: true,
    },
  }),

  /** A file of a question or answer. Belongs to neither until it is sent. */
  thread_attachments: table({
    columns: { ...textAttachmentColumns, thread_id: text.orNull, reply_id: text.orNull },
    key: ["id"],
    indexes: {
      thread_attachments_by_thread: ["thread_id", "id"],
      thread_attachments_by_time: ["added_at"],
      thread_attachments_by_course: ["course_id", "id"],
    },
    personal: ["added_by", "file_name"],
    person: { theirs: ["added_by"], shown: { by: "attachments" }, inView: true },
  }),

  /** Courses without a row have the defaults. */
  forum_settings: table({
    columns: {
      course_id: text,
      allows_anonymous: flag,
      categories: json(z.array(Category)),
      ...versioned,
    },
    key: ["course_id"],
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  forum_votes: table({
    columns: markColumns,
    key: ["id"],
    unique: { forum_votes_by_post: ["course_id", "post_id", "person_id"] },
    distributedBy: "course_id",
    personal: ["person_id"],
    person: { theirs: ["person_id"], shown: "Posts marked as helpful", inView: false },
  }),

  forum_follows: table({
    columns: markColumns,
    key: ["id"],
    unique: { forum_follows_by_post: ["course_id", "post_id", "person_id"] },
    distributedBy: "course_id",
    personal: ["person_id"],
    person: { theirs: ["person_id"], shown: "Followed threads", inView: false },
  }),

  /** Someone's vote in the poll of a thread. */
  forum_ballots: table({
    columns: {
      ...markColumns,
      /** The positions of the chosen options, in order. */
      choices: json(z.array(z.number())),
    },
    key: ["id"],
    unique: { forum_ballots_by_post: ["course_id", "post_id", "person_id"] },
    distributedBy: "course_id",
    personal: ["person_id", "choices"],
    person: { theirs: ["person_id"], shown: "Votes in polls", isPrivate: true },
  }),
});

export type ForumTables = RowsOf<typeof forumTables>;
export type ThreadsTable = ForumTables["threads"];
export type RepliesTable = ForumTables["replies"];
export type ThreadRevisionsTable = ForumTables["thread_revisions"];
export type ThreadAttachmentsTable = ForumTables["thread_attachments"];
export type ForumSettingsTable = ForumTables["forum_settings"];

/** Declares an operation with these tables. */
export const operation = operationFor<ForumTables>();
