/** The tables of the quizzes slice. Points are whole hundredths. */
import type { FileColumns } from "#kernel/attachments/file-columns.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { Versioned } from "#slices/courses/api.ts";
import type { QuizSettings, ReviewTime } from "./quiz/settings-schema.ts";

/** A quiz. `QuizSettings` explains the columns of its settings. */
export interface QuizzesTable extends Versioned {
  id: string;
  course_id: string;
  title: string;
  instructions: string;
  graded: 0 | 1;
  opens_at: number | null;
  closes_at: number | null;
  time_limit_minutes: number | null;
  attempts_max: number | null;
  grade_method: QuizSettings["gradeMethod"];
  /** Not hashed, because instructors read it out in the room, like a join code. */
  password: string | null;
  requires_exam_browser: 0 | 1;
  requires_school_network: 0 | 1;
  /** What a proctor types to quit Safe Exam Browser during an attempt. Null unless the quiz requires it. */
  quit_password: string | null;
  shuffle_options: 0 | 1;
  feedback_mode: QuizSettings["feedback"];
  tries_max: number;
  try_penalty_percent: number;
  asks_certainty: 0 | 1;
  review_grade: ReviewTime;
  review_answers: ReviewTime;
  review_solutions: ReviewTime;
  /** JSON: a list of `QuizPart`. */
  parts: string;
  /** The totals of `parts`, so that lists needn't read those. */
  item_count: number;
  points_max_hundredths: number;
  /** JSON: a `Correction` for each item that has one, by the item's id. */
  corrections: string;
  published: 0 | 1;
  /** When an instructor released the results, or null. */
  released_at: number | null;
}

/** More time or attempts for one student. The reason isn't stored, because it's often medical. */
export interface QuizAccommodationsTable {
  id: string;
  course_id: string;
  /** The id of the quiz, or of the course if it applies to all its quizzes. */
  scope_id: string;
  student_id: string;
  /** 150 is time and a half. Null if this row doesn't set it. */
  time_percent: number | null;
  extra_minutes: number;
  extra_attempts: number;
  opens_at: number | null;
  closes_at: number | null;
  updated_by: string;
  updated_at: number;
}

/** A student's attempt. Its deadline isn't stored, so that extra time applies immediately. */
export interface QuizAttemptsTable {
  id: string;
  course_id: string;
  quiz_id: string;
  student_id: string;
  /** From 1. Not unique, because merged accounts keep all attempts. */
  number: number;
  started_at: number;
  /** Null while it's open. */
  submitted_at: number | null;
  submitted_by: "student" | "deadline" | null;
  /** The page that may save answers. */
  holder: string | null;
  /** JSON: how answers are scored, as set when it started. */
  scoring: string;
  /** The sum so far. Null while it's open. */
  points_hundredths: number | null;
  points_max_hundredths: number;
  /** The answers that a person still has to grade. */
  ungraded: number;
}

/** The grade that a person gave an answer. It counts instead of the key. */
export interface ManualGradeColumns {
  manual_hundredths: number | null;
  comment: string;
  /** JSON: the chosen levels of the rubric, or null. */
  levels: string | null;
  graded_by: string | null;
  graded_at: number | null;
  /** How often it was graded. Two graders can't overwrite each other. */
  grade_version: number;
}

/** An answer that no person has graded. */
export const ungradedColumns: ManualGradeColumns = {
  manual_hundredths: null,
  comment: "",
  levels: null,
  graded_by: null,
  graded_at: null,
  grade_version: 0,
};

/** One item of an attempt. All are created when it starts. */
export interface QuizAnswersTable extends ManualGradeColumns {
  id: string;
  course_id: string;
  quiz_id: string;
  attempt_id: string;
  student_id: string;
  /** From 0. */
  position: number;
  part_id: string;
  slot_id: string;
  item_id: string;
  /** The version that the student saw. It never changes, because it gives the response its meaning. */
  item_version: number;
  /** The newer version whose key scores the answer since a regrade, or null. */
  key_version: number | null;
  /** Decides the variant and the order of options. Students never see it. */
  seed: number;
  points_max_hundredths: number;
  /** JSON: an `ItemResponse`, or null. */
  response: string | null;
  certainty: 1 | 2 | 3 | null;
  flagged: 0 | 1;
  sequence: number;
  saved_at: number | null;
  /** JSON: the responses that were checked. */
  tries: string;
  /** JSON: `KeyScores`. Null until something is saved. */
  key_scores: string | null;
  /** From 0 to 1, by the key. Null while the attempt is open, or if it needs a person. */
  fraction: number | null;
  /** What counts. */
  points_hundredths: number | null;
}

/** A file that a student uploaded as an answer. */
export interface QuizAnswerFilesTable extends FileColumns {
  id: string;
  course_id: string;
  attempt_id: string;
  answer_id: string;
  student_id: string;
  added_at: number;
}

/** The grades that people gave an answer, including the current one. */
export interface QuizGradeHistoryTable extends ManualGradeColumns {
  id: string;
  course_id: string;
  answer_id: string;
  student_id: string;
}

export interface QuizzesTables {
  quizzes: QuizzesTable;
  quiz_accommodations: QuizAccommodationsTable;
  quiz_attempts: QuizAttemptsTable;
  quiz_answers: QuizAnswersTable;
  quiz_answer_files: QuizAnswerFilesTable;
  quiz_grade_history: QuizGradeHistoryTable;
}

const ofGrade = ["student_id", "manual_hundredths", "comment", "levels", "graded_by"];

/** All tables, with the columns that contain personal data. */
export const quizzesTables: Readonly<Record<keyof QuizzesTables, TableFacts>> = {
  quizzes: { personal: ["updated_by"] },
  quiz_accommodations: { personal: ["student_id", "time_percent", "extra_minutes", "updated_by"] },
  quiz_attempts: { personal: ["student_id", "points_hundredths"] },
  quiz_answers: {
    personal: [...ofGrade, "response", "tries", "key_scores", "points_hundredths"],
    distributedBy: "attempt_id",
  },
  quiz_answer_files: { personal: ["student_id", "file_name"] },
  quiz_grade_history: { personal: ofGrade },
};

/** Declares an operation with these tables. */
export const operation = operationFor<QuizzesTables>();

/** Declares a job with these tables. */
export const job = jobFor<QuizzesTables>();
