/** The tables of the tutor slice. */

import type { TextAttachmentColumns } from "#kernel/attachments/text-attachments.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import { encryptedTexts } from "#kernel/encryption/encrypted-texts.ts";
import type { Versioned } from "#slices/courses/api.ts";
import type { WorkMode } from "./rules/schema.ts";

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
  /** The chunks of the answer, as JSON. Can contain material that has since been withdrawn. */
  chunks: string;
  /** The sources that were looked at, with their versions, as JSON. */
  sources: string;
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
  /** All null until the question is asked. */
  conversation_id: string | null;
  turn_id: string | null;
  text: string | null;
}

/** The school's rules: one row, once an admin has changed something. */
export interface TutorSchoolRulesTable extends Versioned {
  id: string;
  enabled: number;
  /** The stages that differ from the defaults, as JSON: `{"hyde":false}`. */
  stages: string;
  courses_choose_stages: number;
  /** Instructors see who asked the questions after this time. Null for no names at all. */
  names_shown_at: number | null;
  support_contact: string;
}

/** A course's rules, once an instructor has changed something. */
export interface TutorCourseRulesTable extends Versioned {
  course_id: string;
  enabled: number;
  /** The stages that differ from the school's, as JSON. */
  stages: string;
}

/** How the tutor helps with an assignment or other graded work, if an instructor has chosen. */
export interface TutorWorkModesTable {
  /** The id of the work, such as an assignment. */
  id: string;
  course_id: string;
  mode: WorkMode;
}

/** An answer that instructors published for the tutor to cite. */
export interface CourseAnswersTable extends Versioned {
  id: string;
  course_id: string;
  question: string;
  answer: string;
  /** A hash of the students' question that it was written for, or null. */
  question_key: string | null;
}

export interface TutorTables {
  tutor_school_rules: TutorSchoolRulesTable;
  tutor_course_rules: TutorCourseRulesTable;
  tutor_work_modes: TutorWorkModesTable;
  course_answers: CourseAnswersTable;
  tutor_conversations: TutorConversationsTable;
  tutor_turns: TutorTurnsTable;
  tutor_attachments: TutorAttachmentsTable;
}

/** All tables, with the columns that contain personal data. */
export const tutorTables: Readonly<Record<keyof TutorTables, TableFacts>> = {
  tutor_school_rules: { personal: ["updated_by"] },
  tutor_course_rules: { personal: ["updated_by"] },
  tutor_work_modes: { personal: [] },
  course_answers: { personal: ["updated_by"] },
  tutor_conversations: { personal: ["person_id", "title"], encrypted: ["title"] },
  tutor_turns: {
    distributedBy: "conversation_id",
    personal: ["person_id", "question", "selection", "chunks", "source_place", "rating", "rating_comment"],
    encrypted: ["question", "selection", "chunks", "rating_comment"],
  },
  tutor_attachments: { personal: ["added_by", "file_name", "text"], encrypted: ["text"] },
};

export const conversationTexts = encryptedTexts(tutorTables, "tutor_conversations");
export const turnTexts = encryptedTexts(tutorTables, "tutor_turns");
export const attachmentTexts = encryptedTexts(tutorTables, "tutor_attachments");

/** Declares an operation with these tables. */
export const operation = operationFor<TutorTables>();
