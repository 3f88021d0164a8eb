/** The tables of the tutor slice. */

import { z } from "zod";
import { textAttachmentColumns } from "#kernel/attachments/text-attachments.ts";
import { flag, integer, json, text, versioned } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { encryptedTexts } from "#kernel/encryption/encrypted-texts.ts";
import { SourceVersion } from "./conversations/schema.ts";
import type { WorkMode } from "./rules/schema.ts";

export const tutorTables = declareTables({
  /** The school's rules: one row, once an admin has changed something. */
  tutor_school_rules: table({
    columns: {
      id: text,
      enabled: flag,
      /** The stages that differ from the defaults: `{"hyde":false}`. */
      stages: json(z.record(z.string(), z.boolean())),
      courses_choose_stages: flag,
      /** Instructors see who asked the questions after this time. Null for no names at all. */
      names_shown_at: integer.orNull,
      support_contact: text,
      ...versioned,
    },
    key: ["id"],
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  /** A course's rules, once an instructor has changed something. */
  tutor_course_rules: table({
    columns: {
      course_id: text,
      enabled: flag,
      /** The stages that differ from the school's. */
      stages: json(z.record(z.string(), z.boolean())),
      ...versioned,
    },
    key: ["course_id"],
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  /** How the tutor helps with an assignment or other graded work, if an instructor has chosen. */
  tutor_work_modes: table({
    columns: {
      /** The id of the work, such as an assignment. */
      id: text,
      course_id: text,
      mode: text.as<WorkMode>(),
      /** The instructor's, for `check_steps`. */
      solution: text.orNull,
    },
    key: ["id"],
    indexes: { tutor_work_modes_by_course: ["course_id", "mode"] },
    personal: [],
  }),

  /** An answer that instructors published for the tutor to cite. */
  course_answers: table({
    columns: {
      id: text,
      course_id: text,
      question: text,
      answer: text,
      /** A hash of the students' question that it was written for, or null. */
      question_key: text.orNull,
      ...versioned,
    },
    assistantsMay: "only remove their own",
    key: ["id"],
    indexes: { course_answers_by_course: ["course_id", "id"] },
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  /** One person's conversation with the tutor of a course. Only they can read it. */
  tutor_conversations: table({
    columns: {
      id: text,
      course_id: text,
      person_id: text,
      title: text,
      /** When the last question was asked. */
      asked_at: integer,
    },
    key: ["id"],
    indexes: {
      tutor_conversations_by_person: ["person_id", "course_id", "asked_at"],
      tutor_conversations_by_course: ["course_id"],
      tutor_conversations_by_time: ["asked_at"],
    },
    personal: ["person_id", "title"],
    encrypted: ["title"],
    person: { theirs: ["person_id"], shown: { by: "conversations" }, isPrivate: true },
  }),

  /** A question and its answer. */
  tutor_turns: table({
    columns: {
      id: text,
      conversation_id: text,
      course_id: text,
      person_id: text,
      /** False if an instructor or admin tried the tutor. */
      by_student: flag,
      question: text,
      /** The text that the question was about, or empty. */
      selection: text,
      /** The chunks of the answer, as JSON text because they are encrypted. Can contain material that has since been withdrawn. */
      chunks: text,
      /** The sources that were looked at, with their versions. */
      sources: json(z.array(SourceVersion)),
      /** The kind of the verdict, or `stopped` if the answer has none yet. */
      verdict: text,
      /** The first passage of the course that the answer cites. All null if there is none. */
      source_kind: text.orNull,
      source_id: text.orNull,
      source_place: text.orNull,
      source_heading: text.orNull,
      /** The graded work that the question is about. */
      work_id: text.orNull,
      /** Unused. It can be dropped once the last release no longer reads it. */
      hint_level: integer.orNull,
      rating: text.as<"helpful" | "unhelpful">().orNull,
      rating_comment: text,
      duration_ms: integer,
      asked_at: integer,
    },
    key: ["id"],
    indexes: {
      tutor_turns_by_conversation: ["conversation_id", "id"],
      tutor_turns_by_course: ["course_id", "asked_at"],
      tutor_turns_by_verdict: ["course_id", "verdict", "conversation_id", "id"],
      tutor_turns_by_person: ["person_id", "work_id"],
    },
    distributedBy: "conversation_id",
    personal: ["person_id", "question", "selection", "chunks", "source_place", "rating", "rating_comment"],
    encrypted: ["question", "selection", "chunks", "rating_comment"],
    person: { theirs: ["person_id"], shown: { by: "conversations" }, isPrivate: true },
  }),

  /** A file or photo that someone asked about. */
  tutor_attachments: table({
    columns: {
      ...textAttachmentColumns,
      /** All null until the question is asked. */
      conversation_id: text.orNull,
      turn_id: text.orNull,
      text: text.orNull,
    },
    key: ["id"],
    indexes: {
      tutor_attachments_by_conversation: ["conversation_id", "added_at"],
      tutor_attachments_by_course: ["course_id", "added_by"],
    },
    personal: ["added_by", "file_name", "text"],
    encrypted: ["text"],
    person: { theirs: ["added_by"], shown: { by: "conversations" }, isPrivate: true },
  }),
});

export type TutorTables = RowsOf<typeof tutorTables>;
export type TutorSchoolRulesTable = TutorTables["tutor_school_rules"];
export type TutorCourseRulesTable = TutorTables["tutor_course_rules"];
export type CourseAnswersTable = TutorTables["course_answers"];
export type TutorConversationsTable = TutorTables["tutor_conversations"];
export type TutorTurnsTable = TutorTables["tutor_turns"];
export type TutorAttachmentsTable = TutorTables["tutor_attachments"];

export const conversationTexts = encryptedTexts(tutorTables, "tutor_conversations");
export const turnTexts = encryptedTexts(tutorTables, "tutor_turns");
export const attachmentTexts = encryptedTexts(tutorTables, "tutor_attachments");

/** Declares an operation with these tables. */
export const operation = operationFor<TutorTables>();
