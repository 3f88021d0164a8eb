/** The rows of grading: grades, releases and saved comments. Points are whole hundredths. */

import { z } from "zod";
import { fileColumns } from "#kernel/attachments/file-columns.ts";
import { integer, json, text, textList } from "#kernel/declare/column.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { Choice, Deducted } from "#slices/grading/api.ts";
import { AnnotationShape } from "../annotations/annotation-schema.ts";

export const gradingTables = declareTables({
  /** A grader's highlight, comment or drawing on a submitted file or text. */
  annotations: table({
    columns: {
      /** Chosen by the client. */
      id: text,
      submission_id: text,
      /** The latest attempt with this file or text when the annotation was made. */
      attempt: integer,
      course_id: text,
      /** The hash of the file, or of the text in UTF-8. */
      sha256: text,
      /** It can quote the student. */
      shape: json(AnnotationShape),
      comment: text,
      author_id: text,
      created_at: integer,
    },
    key: ["id"],
    indexes: {
      annotations_by_submission: ["submission_id", "id"],
      annotations_by_course: ["course_id", "id"],
    },
    personal: ["shape", "comment", "author_id"],
    person: { authored: ["author_id"], inView: true },
  }),

  /** How an assignment is graded. Without a row, the defaults apply. */
  assignment_grading: table({
    columns: {
      assignment_id: text,
      course_id: text,
      workflow: text.as<"single" | "double_blind" | "second_reads_first">(),
      /** Days after a release in which students may request a regrade. Null if they can't. */
      regrade_request_days: integer.orNull,
      /** The key for pseudonyms. Null if names were never hidden. */
      pseudonym_key: text.orNull,
      names_shown_at: integer.orNull,
      names_shown_by: text.orNull,
      names_shown_reason: text.orNull,
      version: integer,
      updated_by: text,
      updated_at: integer,
    },
    key: ["assignment_id"],
    indexes: { assignment_grading_of_course: ["course_id"] },
    personal: ["names_shown_by", "names_shown_reason", "updated_by"],
    person: { authored: ["names_shown_by", "updated_by"], inView: true },
  }),

  /** The two graders of an assignment. If none are named, everyone who teaches the course can grade. */
  assignment_graders: table({
    columns: { assignment_id: text, place: text.as<"first" | "second">(), grader_id: text },
    key: ["assignment_id", "place", "grader_id"],
    parent: { table: "assignment_grading", column: "assignment_id" },
    personal: ["grader_id"],
    person: { theirs: ["grader_id"], shown: "Named as grader", inView: true },
  }),

  /** The grade of one of two graders, kept apart from the other one and the final grade. */
  provisional_grades: table({
    columns: {
      submission_id: text,
      place: text.as<"first" | "second">(),
      assignment_id: text,
      course_id: text,
      grader_id: text,
      attempt: integer,
      points_hundredths: integer,
      /** The chosen levels with comments. Null if graded by points. */
      levels: json(z.array(Choice).readonly()).orNull,
      rubric_version: integer.orNull,
      feedback: text,
      graded_at: integer,
      deductions: json(Deducted).orNull,
    },
    key: ["submission_id", "place"],
    indexes: { provisional_grades_by_assignment: ["assignment_id", "submission_id", "place"] },
    personal: ["grader_id", "points_hundredths", "levels", "deductions", "feedback"],
    person: { authored: ["grader_id"], inView: true },
  }),

  /** Grades that were released or hidden together. */
  grade_releases: table({
    columns: {
      id: text,
      assignment_id: text,
      course_id: text,
      kind: text.as<"release" | "hide">(),
      /** The release that a `hide` undoes. Null if it hides chosen grades. */
      undoes: text.orNull,
      /** The ids of the chosen submissions. Null for all. */
      chosen: textList.orNull,
      reason: text,
      total: integer,
      done: integer,
      finished_at: integer.orNull,
      made_by: text,
      made_at: integer,
    },
    key: ["id"],
    indexes: { grade_releases_by_assignment: ["assignment_id", "id"] },
    personal: ["reason", "made_by"],
    person: { authored: ["made_by"], inView: true },
  }),

  /** A feedback file from a grader. */
  feedback_files: table({
    columns: {
      id: text,
      submission_id: text,
      assignment_id: text,
      course_id: text,
      ...fileColumns,
      added_by: text,
      added_at: integer,
    },
    assistantsMay: "only remove their own",
    key: ["id"],
    indexes: { feedback_files_by_submission: ["submission_id", "id"] },
    personal: ["file_name", "added_by"],
    person: { authored: ["added_by"], inView: true },
  }),

  /** A comment that a grader saved to use again. */
  grading_comments: table({
    columns: { id: text, owner_id: text, text: text, created_at: integer },
    key: ["id"],
    indexes: { grading_comments_by_owner: ["owner_id", "id"] },
    personal: ["owner_id", "text"],
    person: { theirs: ["owner_id"], shown: "Saved comments", inView: true },
  }),
});

export type GradingTables = RowsOf<typeof gradingTables>;
export type AnnotationsTable = GradingTables["annotations"];
export type AssignmentGradingTable = GradingTables["assignment_grading"];
export type GradeReleasesTable = GradingTables["grade_releases"];
export type FeedbackFilesTable = GradingTables["feedback_files"];
