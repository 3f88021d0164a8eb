/** The tables of the assignments slice. Points are whole hundredths, so that sums and comparisons are exact. */
import type { FileColumns } from "#kernel/attachments/file-columns.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { LatePolicyKind, Resubmission, Withdrawal } from "./assignment/settings-schema.ts";
import { type GradingTables, gradingTables } from "./grading/grading-tables.ts";

export interface AssignmentsTable {
  id: string;
  course_id: string;
  title: string;
  instructions: string;
  points_max_hundredths: number;
  /** Before this, students only see that there is an assignment. */
  available_from: number | null;
  due_at: number | null;
  /** The sort key of the list: `due_at`, or a value after all dates if there is none. */
  due_key: number;
  /** Nothing is accepted after this. */
  until_at: number | null;
  late_policy: LatePolicyKind;
  late_percent: number;
  late_floor_percent: number;
  /** JSON arrays. If both are empty, all file types are accepted. */
  accepted_kinds: string;
  accepted_endings: string;
  file_bytes_max: number;
  /** Files per attempt, 0 for text only. */
  files_max: number;
  accepts_text: 0 | 1;
  /** Null for unlimited. */
  attempts_max: number | null;
  resubmission: Resubmission;
  withdrawal: Withdrawal;
  /** Groups of this set submit together. Null if each student submits. */
  group_set_id: string | null;
  /** Whether names are hidden from graders. */
  anonymous: 0 | 1;
  published: 0 | 1;
  version: number;
  created_by: string;
  created_at: number;
  updated_by: string;
  updated_at: number;
}

/** A file in an assignment's description. New versions replace it, and older ones are kept. */
export interface AssignmentAttachmentsTable {
  id: string;
  course_id: string;
  assignment_id: string;
  version: number;
  removed_at: number | null;
}

export interface AssignmentAttachmentVersionsTable extends FileColumns {
  attachment_id: string;
  version: number;
  added_by: string;
  added_at: number;
}

/** Extra time or attempts for one student or group. */
export interface AssignmentExtensionsTable {
  id: string;
  course_id: string;
  assignment_id: string;
  /** The student's id, or the group's. */
  owner_key: string;
  /** Null if the assignment's own date applies. */
  due_at: number | null;
  until_at: number | null;
  extra_attempts: number;
  reason: string;
  version: number;
  updated_by: string;
  updated_at: number;
}

/** What a student or group is about to submit. The row stays, empty, after submitting, so that versions only grow. */
export interface SubmissionDraftsTable {
  assignment_id: string;
  /** The student's id, or the group's. */
  owner_key: string;
  course_id: string;
  text: string;
  version: number;
  updated_by: string;
  updated_at: number;
}

export interface SubmissionDraftFilesTable extends FileColumns {
  id: string;
  assignment_id: string;
  owner_key: string;
  added_by: string;
  added_at: number;
}

/** One student's or group's work for one assignment: one row for all attempts. */
export interface SubmissionsTable {
  id: string;
  course_id: string;
  assignment_id: string;
  /** The owner. For group work, the first to submit among the members who took part in the latest attempt. */
  student_id: string;
  group_id: string | null;
  /** The number of the latest attempt. */
  attempt: number;
  /** When the latest attempt was withdrawn, or null. */
  withdrawn_at: number | null;
  /** Increases with each attempt, withdrawal and grade. */
  version: number;
  /** Who changed it last, and when. */
  updated_by: string;
  updated_at: number;
}

/** One attempt. The file columns are for its first file, and the name is empty if there is none. */
export interface SubmissionAttemptsTable extends FileColumns {
  submission_id: string;
  attempt: number;
  received_at: number;
  /** Whether it was late by the dates at that time, as the receipt says. */
  late: 0 | 1;
  /** Null for attempts older than this column. Then it was the student. */
  submitted_by: string | null;
  text_answer: string | null;
  text_sha256: string | null;
  /** The receipt as issued, with its signature. Null for attempts older than receipts. */
  receipt_text: string | null;
  withdrawn_at: number | null;
  /** When the student's device says it was queued offline. Only shown, and decides nothing. Missing during an upgrade. */
  queued_at?: number | null | undefined;
}

/** The second and further files of an attempt. */
export interface SubmissionFilesTable extends FileColumns {
  submission_id: string;
  attempt: number;
  place: number;
}

/** Who was in the group when an attempt came in. It counts for them. */
export interface SubmissionMembersTable {
  submission_id: string;
  attempt: number;
  student_id: string;
  assignment_id: string;
}

/** Where an attempt went that belonged to another submission, as its receipt says. */
export interface MovedAttemptsTable {
  submission_id: string;
  attempt: number;
  course_id: string;
  to_submission_id: string;
  to_attempt: number;
}

/** The grade of a submission. The student's id is part of the key, so it can never appear next to another name. */
export interface GradesTable {
  submission_id: string;
  student_id: string;
  course_id: string;
  assignment_id: string;
  attempt: number;
  /** What counts, after the late deduction. */
  points_hundredths: number;
  /** What the grader gave. Null if the two are the same, for grades older than this column. */
  raw_hundredths: number | null;
  late_percent: number;
  /** The student's due date, if there was a late deduction. */
  late_due_at: number | null;
  /** Whether the grader waived the late deduction. Null for grades older than this column. */
  late_waived: 0 | 1 | null;
  /** JSON: the chosen levels with comments. Null if graded by points. */
  levels: string | null;
  rubric_version: number | null;
  feedback: string;
  graded_by: string;
  graded_at: number;
  released_at: number | null;
  /** The release that showed it. */
  release_id: string | null;
}

export interface AssignmentsTables extends GradingTables {
  assignments: AssignmentsTable;
  assignment_attachments: AssignmentAttachmentsTable;
  assignment_attachment_versions: AssignmentAttachmentVersionsTable;
  assignment_extensions: AssignmentExtensionsTable;
  submission_drafts: SubmissionDraftsTable;
  submission_draft_files: SubmissionDraftFilesTable;
  submissions: SubmissionsTable;
  submission_attempts: SubmissionAttemptsTable;
  submission_files: SubmissionFilesTable;
  submission_members: SubmissionMembersTable;
  moved_attempts: MovedAttemptsTable;
  grades: GradesTable;
}

/** All tables, with the columns that contain personal data. */
export const assignmentsTables: Readonly<Record<keyof AssignmentsTables, TableFacts>> = {
  assignments: { personal: ["created_by", "updated_by"] },
  assignment_attachments: { personal: [] },
  assignment_attachment_versions: { personal: ["added_by"] },
  assignment_extensions: { personal: ["owner_key", "reason", "updated_by"] },
  submission_drafts: { personal: ["owner_key", "text", "updated_by"] },
  submission_draft_files: { personal: ["owner_key", "file_name", "added_by"] },
  submissions: { personal: ["student_id", "updated_by"] },
  submission_attempts: { personal: ["file_name", "submitted_by", "text_answer", "receipt_text"] },
  submission_files: { personal: ["file_name"] },
  submission_members: { personal: ["student_id"] },
  moved_attempts: { personal: [] },
  grades: {
    personal: ["student_id", "points_hundredths", "raw_hundredths", "levels", "feedback", "graded_by"],
  },
  ...gradingTables,
};

/** Declares an operation with these tables. */
export const operation = operationFor<AssignmentsTables>();
