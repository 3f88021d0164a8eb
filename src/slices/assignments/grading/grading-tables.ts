/** The rows of grading: rubrics, grades, releases, regrade requests and saved comments. Points are whole hundredths. */
import type { FileColumns } from "#kernel/attachments/file-columns.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";

/** Each change of a rubric is a new row, so that old grades stay readable. */
export interface RubricsTable {
  assignment_id: string;
  version: number;
  course_id: string;
  /** JSON: criteria with their levels. Empty if there is no rubric. */
  criteria: string;
  /** The sum of the best levels. */
  points_max_hundredths: number;
  /** `proposed` if it would change grades and no one has confirmed it. `applying` while they change. */
  state: "proposed" | "applying" | "current" | "past";
  /** Grades by the previous rubric: how many there are, and how many have been processed. */
  grades: number;
  grades_done: number;
  made_by: string;
  made_at: number;
  applied_at: number | null;
}

/** How an assignment is graded. Without a row, the defaults apply. */
export interface AssignmentGradingTable {
  assignment_id: string;
  course_id: string;
  workflow: "single" | "double_blind" | "second_reads_first";
  /** Days after a release in which students may request a regrade. Null if they can't. */
  regrade_request_days: number | null;
  /** The key for pseudonyms. Null if names were never hidden. */
  pseudonym_key: string | null;
  names_shown_at: number | null;
  names_shown_by: string | null;
  names_shown_reason: string | null;
  version: number;
  updated_by: string;
  updated_at: number;
}

/** The two graders of an assignment. If none are named, everyone who teaches the course can grade. */
export interface AssignmentGradersTable {
  assignment_id: string;
  place: "first" | "second";
  grader_id: string;
}

/** The grade of one of two graders, kept apart from the other one and the final grade. */
export interface ProvisionalGradesTable {
  submission_id: string;
  place: "first" | "second";
  assignment_id: string;
  course_id: string;
  grader_id: string;
  attempt: number;
  points_hundredths: number;
  /** JSON: the chosen levels with comments. Null if graded by points. */
  levels: string | null;
  rubric_version: number | null;
  feedback: string;
  graded_at: number;
}

/** The history of grades. Rows are only added, never changed. */
export interface GradeChangesTable {
  id: string;
  submission_id: string;
  student_id: string;
  assignment_id: string;
  course_id: string;
  kind: "graded" | "agreed" | "rubric" | "released" | "hidden" | "lateness";
  attempt: number;
  from_hundredths: number | null;
  to_hundredths: number;
  raw_hundredths: number;
  late_percent: number;
  levels: string | null;
  rubric_version: number | null;
  feedback: string;
  reason: string;
  changed_by: string;
  changed_at: number;
}

/** Grades that were released or hidden together. */
export interface GradeReleasesTable {
  id: string;
  assignment_id: string;
  course_id: string;
  kind: "release" | "hide";
  /** The release that a `hide` undoes. Null if it hides chosen grades. */
  undoes: string | null;
  /** JSON: the ids of the chosen submissions. Null for all. */
  chosen: string | null;
  reason: string;
  total: number;
  done: number;
  finished_at: number | null;
  made_by: string;
  made_at: number;
}

export interface RegradeRequestsTable {
  id: string;
  submission_id: string;
  student_id: string;
  assignment_id: string;
  course_id: string;
  /** The release that the regrade request is about. */
  released_at: number;
  points_hundredths: number;
  reason: string;
  state: "open" | "answered";
  outcome: "changed" | "unchanged" | null;
  answer: string;
  opened_at: number;
  answered_by: string | null;
  answered_at: number | null;
  /** Whether the student may request a regrade again for the same release. */
  reopened: 0 | 1;
  version: number;
  updated_by: string;
  updated_at: number;
}

/** A feedback file from a grader. */
export interface FeedbackFilesTable extends FileColumns {
  id: string;
  submission_id: string;
  assignment_id: string;
  course_id: string;
  added_by: string;
  added_at: number;
}

/** A comment that a grader saved to use again. */
export interface GradingCommentsTable {
  id: string;
  owner_id: string;
  text: string;
  created_at: number;
}

/** A grader's highlight, comment or drawing on a submitted file or text. */
export interface AnnotationsTable {
  /** Chosen by the client. */
  id: string;
  submission_id: string;
  /** The latest attempt with this file or text when the annotation was made. */
  attempt: number;
  course_id: string;
  /** Of the file, or of the text in UTF-8. */
  sha256: string;
  /** JSON: an `AnnotationShape`, which can quote the student. */
  shape: string;
  comment: string;
  author_id: string;
  created_at: number;
}

export interface GradingTables {
  annotations: AnnotationsTable;
  rubrics: RubricsTable;
  assignment_grading: AssignmentGradingTable;
  assignment_graders: AssignmentGradersTable;
  provisional_grades: ProvisionalGradesTable;
  grade_changes: GradeChangesTable;
  grade_releases: GradeReleasesTable;
  regrade_requests: RegradeRequestsTable;
  feedback_files: FeedbackFilesTable;
  grading_comments: GradingCommentsTable;
}

/** All tables, with the columns that contain personal data. */
export const gradingTables: Readonly<Record<keyof GradingTables, TableFacts>> = {
  annotations: { personal: ["shape", "comment", "author_id"] },
  rubrics: { personal: ["made_by"] },
  assignment_grading: { personal: ["names_shown_by", "names_shown_reason", "updated_by"] },
  assignment_graders: { personal: ["grader_id"] },
  provisional_grades: { personal: ["grader_id", "points_hundredths", "levels", "feedback"] },
  grade_changes: {
    personal: [
      "student_id",
      "from_hundredths",
      "to_hundredths",
      "raw_hundredths",
      "levels",
      "feedback",
      "reason",
      "changed_by",
    ],
  },
  grade_releases: { personal: ["reason", "made_by"] },
  regrade_requests: {
    personal: ["student_id", "points_hundredths", "reason", "answer", "answered_by", "updated_by"],
  },
  feedback_files: { personal: ["file_name", "added_by"] },
  grading_comments: { personal: ["owner_id", "text"] },
};
