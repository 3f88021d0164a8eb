/** The tables of the tutor slice. */
import type { TextAttachmentColumns } from "#kernel/attachments/text-attachments.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";

/** One person's conversation with the tutor of a course. Only they can read it. */
export interface TutorConversationsTable {
  id: string;
  course_id: string;
  person_id: string;
  title: string;
  /** When the last question was asked. */
  asked_at: number;
}

/** A question and its answer. */
export interface TutorTurnsTable {
  id: string;
  conversation_id: string;
  course_id: string;
  person_id: string;
  /** 0 if an instructor or admin tried the tutor. */
  by_student: number;
  question: string;
  /** The text that the question was about, or empty. */
  selection: string;
  /** The pieces of the answer, as JSON. Can contain grades, and material that has since been withdrawn. */
  pieces: string;
  /** The kind of the verdict, or `stopped` if the answer has none. */
  verdict: string;
  /** The first passage of the course that the answer cites. All null if there is none. */
  source_kind: string | null;
  source_id: string | null;
  source_place: string | null;
  source_heading: string | null;
  /** The graded work that the answer gave a hint for, and the hint's level. */
  work_id: string | null;
  hint_level: number | null;
  rating: "helpful" | "unhelpful" | null;
  rating_comment: string;
  duration_ms: number;
  asked_at: number;
}

/** A file or photo that someone asked about. */
export interface TutorAttachmentsTable extends TextAttachmentColumns {
  /** Both null until the question is asked. */
  conversation_id: string | null;
  turn_id: string | null;
}

export interface TutorTables {
  tutor_conversations: TutorConversationsTable;
  tutor_turns: TutorTurnsTable;
  tutor_attachments: TutorAttachmentsTable;
}

/** All tables, with the columns that contain personal data. */
export const tutorTables: Readonly<Record<keyof TutorTables, TableFacts>> = {
  tutor_conversations: { personal: ["person_id", "title"] },
  tutor_turns: { personal: ["person_id", "question", "selection", "pieces", "rating", "rating_comment"] },
  tutor_attachments: { personal: ["added_by", "file_name"] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<TutorTables>();
