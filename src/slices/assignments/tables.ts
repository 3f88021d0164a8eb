/** The tables of the assignments slice. Points are whole hundredths, so that sums and comparisons are exact. */

import { z } from "zod";
import { fileColumns } from "#kernel/attachments/file-columns.ts";
import { flag, integer, json, text, textList } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import { type Resubmission, SubmissionKind, type Withdrawal } from "./assignment/settings-schema.ts";
import { gradingTables } from "./grading/grading-tables.ts";

export const assignmentsTables = declareTables({
  /** What an assignment has beyond its activity. */
  assignments: table({
    columns: {
      id: text,
      course_id: text,
      instructions: text,
      created_by: text,
      created_at: integer,
      /** If both are empty, all file types are accepted. */
      accepted_kinds: json(z.array(SubmissionKind)).withDefault([]),
      accepted_endings: textList.withDefault([]),
      file_bytes_max: integer.withDefault(2147483648),
      /** Files per attempt, 0 for text only. */
      files_max: integer.withDefault(1),
      accepts_text: flag.withDefault(false),
      /** Null for unlimited. */
      attempts_max: integer.orNull,
      resubmission: text.as<Resubmission>().withDefault("until_graded"),
      withdrawal: text.as<Withdrawal>().withDefault("until_graded"),
      /** Whether names are hidden from graders. */
      anonymous: flag.withDefault(false),
      /** Whether students can still submit after they have started a peer review. */
      allows_revision: flag.orNull,
    },
    assistantsMay: { raise: ["attempts_max"] },
    key: ["id"],
    indexes: { assignments_by_course: ["course_id"] },
    personal: ["created_by"],
    person: { authored: ["created_by"], inView: true },
  }),

  /** A file in an assignment's description. New versions replace it, and older ones are kept. */
  assignment_attachments: table({
    columns: {
      id: text,
      course_id: text,
      assignment_id: text,
      version: integer,
      removed_at: integer.orNull,
    },
    key: ["id"],
    parent: { table: "assignments", column: "assignment_id" },
    indexes: { assignment_attachments_by_assignment: ["assignment_id", "id"] },
    personal: [],
  }),

  assignment_attachment_versions: table({
    columns: {
      attachment_id: text,
      ...fileColumns,
      version: integer,
      added_by: text,
      added_at: integer,
    },
    key: ["attachment_id", "version"],
    personal: ["added_by"],
    person: { authored: ["added_by"], inView: true },
  }),

  /** What a student or group is about to submit. The row stays, empty, after submitting, so that versions only grow. */
  submission_drafts: table({
    columns: {
      assignment_id: text,
      /** The student's id, or the group's. */
      owner_key: text,
      course_id: text,
      text: text,
      version: integer,
      updated_by: text,
      updated_at: integer,
    },
    key: ["assignment_id", "owner_key"],
    parent: { table: "assignments", column: "assignment_id" },
    personal: ["owner_key", "text", "updated_by"],
    person: {
      theirs: ["owner_key"],
      authored: ["updated_by"],
      shown: "Drafts of submissions",
      inView: false,
    },
  }),

  submission_draft_files: table({
    columns: {
      id: text,
      assignment_id: text,
      owner_key: text,
      ...fileColumns,
      added_by: text,
      added_at: integer,
    },
    key: ["id"],
    indexes: { submission_draft_files_by_draft: ["assignment_id", "owner_key", "id"] },
    personal: ["owner_key", "file_name", "added_by"],
    person: { theirs: ["owner_key"], authored: ["added_by"], shown: { by: "draft-files" }, inView: false },
  }),

  /** One student's or group's work for one assignment: one row for all attempts. */
  submissions: table({
    columns: {
      id: text,
      course_id: text,
      assignment_id: text,
      /** The owner. For group work, the first to submit among the members who took part in the latest attempt. */
      student_id: text,
      /** The number of the latest attempt. */
      attempt: integer,
      /** Increases with each attempt, withdrawal and grade. */
      version: integer,
      /** Who changed it last, and when. */
      updated_by: text,
      updated_at: integer,
      group_id: text.orNull,
      /** When the latest attempt was withdrawn, or null. */
      withdrawn_at: integer.orNull,
      /** The attempt that counts, if staff have chosen one. */
      chosen_attempt: integer.orNull,
      /** The latest attempt when they chose, or null. Only attempts after it still wait for a grader. */
      latest_at_choice: integer.orNull,
      /** Whether its grade doesn't cover the rubric, which changed afterwards. The grade stays, and the work waits for a grader. */
      needs_regrading: flag.withDefault(false),
      /** An attempt without points that may beat the later one which was graded. See `deadlines/waiting-attempt.ts`. */
      waiting_attempt: integer.orNull,
    },
    key: ["id"],
    parent: { table: "assignments", column: "assignment_id" },
    unique: {
      submissions_by_one_student: { columns: ["assignment_id", "student_id"], where: "group_id is null" },
      submissions_by_group: { columns: ["assignment_id", "group_id"], where: "group_id is not null" },
    },
    indexes: {
      submissions_by_assignment: ["assignment_id", "id"],
      submissions_of_student: ["student_id", "assignment_id"],
    },
    personal: ["student_id", "updated_by"],
    person: { theirs: ["student_id"], authored: ["updated_by"], shown: { by: "submissions" }, inView: true },
  }),

  /** One attempt. The file columns are for its first file, and the name is empty if there is none. */
  submission_attempts: table({
    columns: {
      submission_id: text,
      attempt: integer,
      ...fileColumns,
      received_at: integer,
      /** Whether it was late by the dates at that time, as the receipt says. */
      late: flag,
      submitted_by: text,
      text_answer: text.orNull,
      text_sha256: text.orNull,
      /** The receipt as issued, with its signature. Null once its submitter is erased. */
      receipt_text: text.orNull,
      withdrawn_at: integer.orNull,
      /** When the student's device says it was queued offline. Only shown, and decides nothing. */
      queued_at: integer.orNull,
      /** Why staff submitted it for the student, and when they did. Null if a student submitted it. */
      staff_reason: text.orNull,
      staff_submitted_at: integer.orNull,
    },
    key: ["submission_id", "attempt"],
    personal: ["file_name", "submitted_by", "text_answer", "receipt_text", "staff_reason"],
    person: { theirs: ["submitted_by"], shown: { by: "submissions" }, inView: true },
  }),

  /** The second and further files of an attempt. */
  submission_files: table({
    columns: { submission_id: text, attempt: integer, place: integer, ...fileColumns },
    key: ["submission_id", "attempt", "place"],
    personal: ["file_name"],
    person: { inView: true },
  }),

  /** Who was in the group when an attempt came in. It counts for them. */
  submission_members: table({
    columns: { submission_id: text, attempt: integer, student_id: text, assignment_id: text },
    key: ["submission_id", "attempt", "student_id"],
    parent: { table: "submissions", column: "submission_id" },
    indexes: { submission_members_by_student: ["assignment_id", "student_id", "submission_id"] },
    personal: ["student_id"],
    person: { theirs: ["student_id"], shown: { by: "submissions" }, inView: true },
  }),

  /** The group's submission that a student last took part in. It counts, unless an earlier one has a better grade. */
  counted_submissions: table({
    columns: {
      assignment_id: text,
      student_id: text,
      submission_id: text,
      /** Whether it counts even then, as after a merge of accounts. */
      is_chosen: flag.withDefault(false),
    },
    key: ["assignment_id", "student_id"],
    parent: { table: "assignments", column: "assignment_id" },
    indexes: { counted_submissions_by_student: ["student_id"] },
    personal: ["student_id"],
    person: { theirs: ["student_id"], shown: { by: "submissions" }, inView: true },
  }),

  /** When a student or their group last opened a classmate's work. See `submissions/others-work.ts`. */
  seen_work: table({
    columns: { assignment_id: text, student_id: text, seen_at: integer },
    key: ["assignment_id", "student_id"],
    parent: { table: "assignments", column: "assignment_id" },
    indexes: { seen_work_by_student: ["student_id"] },
    personal: ["student_id"],
    person: { theirs: ["student_id"], shown: "When you saw classmates' work", inView: true },
  }),

  /** Where an attempt went that belonged to another submission, as its receipt says. */
  moved_attempts: table({
    columns: {
      submission_id: text,
      attempt: integer,
      course_id: text,
      to_submission_id: text,
      to_attempt: integer,
    },
    key: ["submission_id", "attempt"],
    indexes: { moved_attempts_by_course: ["course_id"] },
    personal: [],
  }),

  /** That a student's part in a submission is graded, and whether they can see it. The points are in the grading slice's `scores`. */
  grades: table({
    columns: {
      submission_id: text,
      student_id: text,
      course_id: text,
      assignment_id: text,
      /** The latest attempt that has a score. */
      attempt: integer,
      /** Who last gave points or applied the tests' scores, and when. */
      graded_by: text,
      graded_at: integer,
      released_at: integer.orNull,
      /** The release that showed it. */
      release_id: text.orNull,
    },
    key: ["submission_id", "student_id"],
    indexes: {
      grades_by_course: ["course_id", "submission_id"],
      grades_by_student: ["course_id", "student_id", "submission_id"],
      grades_by_assignment: ["assignment_id", "submission_id"],
      grades_by_release: ["release_id", "submission_id", "student_id"],
    },
    personal: ["student_id", "graded_by"],
    person: {
      theirs: ["student_id"],
      authored: ["graded_by"],
      shown: { by: "grades" },
      releasedOnce: "released_at is not null",
      inView: true,
    },
  }),

  ...gradingTables,
});

export type AssignmentsTables = RowsOf<typeof assignmentsTables>;
export type AssignmentsTable = AssignmentsTables["assignments"] & ActivityRow;
export type AssignmentAttachmentsTable = AssignmentsTables["assignment_attachments"];
export type AssignmentAttachmentVersionsTable = AssignmentsTables["assignment_attachment_versions"];

export type SubmissionDraftsTable = AssignmentsTables["submission_drafts"];
export type SubmissionDraftFilesTable = AssignmentsTables["submission_draft_files"];
export type SubmissionsTable = AssignmentsTables["submissions"];
export type SubmissionAttemptsTable = AssignmentsTables["submission_attempts"];
export type SubmissionFilesTable = AssignmentsTables["submission_files"];
export type SubmissionMembersTable = AssignmentsTables["submission_members"];
export type GradesTable = AssignmentsTables["grades"];

/** Declares an operation with these tables. */
export const operation = operationFor<AssignmentsTables>();
