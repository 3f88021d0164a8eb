/** The tables of the forum slice. */
import type { TextAttachmentColumns } from "#kernel/attachments/text-attachments.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { Versioned } from "#slices/courses/api.ts";
import type { AuthorRole, PostKind, ThreadState, Visibility } from "./schema.ts";

/** A column that is missing during an upgrade, until `0003-forum.ts` has run. Inserts leave out what is undefined. */
type Added<Value> = Value | null | undefined;

/** A thread. In a discussion, `assignment_id` is the assignment that grades it, and `state` is never `open`. */
export interface ThreadsTable {
  id: string;
  course_id: string;
  asker_id: string;
  material_id: string | null;
  page: number | null;
  assignment_id: string | null;
  title: string;
  body: string;
  state: ThreadState;
  /** The order in lists: 0 open, 1 answered, 2 closed. */
  state_rank: 0 | 1 | 2;
  /** The ascending order within a state: open ones by waiting time, others by latest change. */
  order_key: number;
  waiting_since: number | null;
  /** Including follow-ups. */
  reply_count: number;
  created_at: number;
  updated_at: number;
  visibility: Visibility;
  /** Whether classmates don't see who asked. Instructors always do. */
  anonymous: 0 | 1;
  /** How many classmates said "me too". */
  same_count: number;
  version: number;
  edited_at: number | null;
  /** The question whose answers and state apply to this one. */
  merged_into: string | null;
  /** The state to restore if the merge is undone. */
  state_before_merge: ThreadState | null;
  waiting_before_merge: number | null;
  /** The question that it was merged into before a follow-up. Answers from that time stay visible here. */
  shared_from: string | null;
  shared_until: number | null;
  /** Null for a question. */
  kind?: Added<"discussion">;
  /** Whether someone who teaches started it. */
  by_staff?: Added<0 | 1>;
  /** One of the `categories` in the settings, or one that was removed since. */
  category_id?: Added<string>;
  pinned_at?: Added<number>;
  /** A `PollInput` as JSON. */
  poll?: Added<string>;
  /** Set while a moderator hides it. Its `visibility` is then `staff`. */
  visibility_before_hiding?: Added<Visibility>;
}

export interface RepliesTable {
  id: string;
  thread_id: string;
  author_id: string;
  body: string;
  created_at: number;
  /** `follow_up`: by the student who asked. */
  kind: PostKind;
  author_role: AuthorRole;
  endorsed_by: string | null;
  endorsed_at: number | null;
  version: number;
  edited_at: number | null;
  /** The reply that it responds to. */
  reply_to?: Added<string>;
  anonymous?: Added<1>;
  /** When a moderator hid it. */
  hidden_at?: Added<number>;
}

/** Courses without a row have the defaults. */
export interface ForumSettingsTable extends Versioned {
  course_id: string;
  allows_anonymous: 0 | 1;
  /** A list of `Category` as JSON. */
  categories: string;
}

/** Someone's vote for a thread or reply, or that they follow a thread. */
export interface MarksTable {
  id: string;
  course_id: string;
  post_id: string;
  person_id: string;
}

/** Someone's vote in the poll of a thread. */
export interface BallotsTable extends MarksTable {
  /** The positions of the chosen options as JSON, in order. */
  choices: string;
}

/** A classmate who said "me too". */
export interface SameQuestionsTable {
  thread_id: string;
  person_id: string;
  added_at: number;
}

/** An earlier version of a question or answer. */
export interface ThreadRevisionsTable {
  id: string;
  thread_id: string;
  reply_id: string | null;
  title: string | null;
  body: string;
  written_by: string;
  replaced_at: number;
}

/** An instructor who is writing an answer. */
export interface ThreadAnsweringTable {
  thread_id: string;
  person_id: string;
  since: number;
}

/** A file of a question or answer. Belongs to neither until it is sent. */
export interface ThreadAttachmentsTable extends TextAttachmentColumns {
  thread_id: string | null;
  reply_id: string | null;
}

export interface ForumTables {
  threads: ThreadsTable;
  replies: RepliesTable;
  same_questions: SameQuestionsTable;
  thread_revisions: ThreadRevisionsTable;
  thread_answering: ThreadAnsweringTable;
  thread_attachments: ThreadAttachmentsTable;
  forum_settings: ForumSettingsTable;
  forum_votes: MarksTable;
  forum_follows: MarksTable;
  forum_ballots: BallotsTable;
}

/** All tables, with the columns that contain personal data. */
export const forumTables: Readonly<Record<keyof ForumTables, TableFacts>> = {
  threads: { personal: ["asker_id", "title", "body", "poll"] },
  replies: { personal: ["author_id", "body", "endorsed_by"] },
  same_questions: { personal: ["person_id"] },
  thread_revisions: { personal: ["title", "body", "written_by"] },
  thread_answering: { personal: ["person_id"] },
  thread_attachments: { personal: ["added_by", "file_name"] },
  forum_settings: { personal: ["updated_by"] },
  forum_votes: { personal: ["person_id"], distributedBy: "course_id" },
  forum_follows: { personal: ["person_id"], distributedBy: "course_id" },
  forum_ballots: { personal: ["person_id", "choices"], distributedBy: "course_id" },
};

/** Declares an operation with these tables. */
export const operation = operationFor<ForumTables>();
