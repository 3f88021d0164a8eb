/** The tables of the quizzes slice. Points are whole hundredths. */

import { z } from "zod";
import { fileColumns } from "#kernel/attachments/file-columns.ts";
import { flag, integer, json, real, text } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import { ItemResponse } from "#slices/question-bank/api.ts";
import { Scoring } from "./attempts/schema.ts";
import { QuizPart } from "./quiz/part-schema.ts";
import type { QuizSettings, ReviewTime } from "./quiz/settings-schema.ts";
import { Correction } from "./schema.ts";
import { KeyScores } from "./stored-values.ts";

export const quizzesTables = declareTables({
  /** What a quiz has beyond its activity.  `QuizSettings` explains the columns of its settings. */
  quizzes: table({
    columns: {
      id: text,
      course_id: text,
      instructions: text,
      attempts_max: integer.orNull,
      grade_method: text.as<QuizSettings["gradeMethod"]>(),
      /** Not hashed, because instructors read it out in the room, like a join code. */
      password: text.orNull,
      shuffle_options: flag,
      feedback_mode: text.as<QuizSettings["feedback"]>(),
      tries_max: integer,
      try_penalty_percent: integer,
      asks_certainty: flag,
      review_answers: text.as<ReviewTime>(),
      review_solutions: text.as<ReviewTime>(),
      /** The number of questions in `parts`. */
      item_count: integer,
      /** A `Correction` for each item that has one, by the item's id. */
      corrections: json(z.record(z.string(), Correction)),
      parts: json(z.array(QuizPart)),
      requires_exam_browser: flag.withDefault(false),
      requires_school_network: flag.withDefault(false),
      /** What a proctor types to quit Safe Exam Browser during an attempt. Null unless the quiz requires it. */
      quit_password: text.orNull,
      regrade_request_days: integer.withDefault(14),
      /** Whether its release was only for the grades, so that the answers and their key still wait until it has closed. */
      holds_keys: flag.withDefault(false),
      /** Messages from staff to students, oldest first, or null. One with `sectionIds` only goes to those sections. */
      messages: json(
        z.array(z.object({ at: z.int(), text: z.string(), sectionIds: z.array(z.string()).optional() })),
      ).orNull,
    },
    assistantsMay: { change: ["quit_password", "messages"], raise: ["attempts_max"] },
    key: ["id"],
    indexes: { quizzes_by_course: ["course_id"] },
    personal: [],
  }),

  /** A student's attempt. Its deadline isn't stored, so that extra time applies immediately. */
  quiz_attempts: table({
    columns: {
      id: text,
      course_id: text,
      quiz_id: text,
      student_id: text,
      /** From 1. Not unique, because merged accounts keep all attempts. */
      number: integer,
      started_at: integer,
      /** Null while it's open. */
      submitted_at: integer.orNull,
      submitted_by: text.as<"student" | "deadline">().orNull,
      /** The page that may save answers. */
      holder: text.orNull,
      /** In a room: whether staff have ended its lock. */
      is_unlocked: flag.withDefault(false),
      /** In a room: what a proctor has given the student to continue on another device. It works once. */
      move_code: text.orNull,
      /** In a room: a hash of the browser and address that have it, or `several` (`exams/device.ts`). */
      device: text.orNull,
      /** How answers are scored, as set when it started. */
      scoring: json(Scoring),
      /** The sum so far. Null while it's open. */
      points_hundredths: integer.orNull,
      points_max_hundredths: integer,
      /** The answers that a person still has to grade. */
      ungraded: integer,
    },
    key: ["id"],
    indexes: {
      quiz_attempts_by_course: ["course_id", "student_id"],
      quiz_attempts_by_quiz: ["quiz_id", "student_id"],
      quiz_attempts_by_student: ["student_id"],
      quiz_attempts_by_submission: ["submitted_at"],
    },
    personal: ["student_id", "points_hundredths", "device"],
    person: { theirs: ["student_id"], shown: { by: "attempts" }, inView: true },
  }),

  /** One item of an attempt. All are created when it starts. */
  quiz_answers: table({
    columns: {
      id: text,
      course_id: text,
      quiz_id: text,
      attempt_id: text,
      student_id: text,
      /** From 0. */
      position: integer,
      part_id: text,
      slot_id: text,
      item_id: text,
      /** The version that the student saw. It never changes, because it gives the response its meaning. */
      item_version: integer,
      /** Decides the variant and the order of options. Students never see it. */
      seed: integer,
      points_max_hundredths: integer,
      response: json(ItemResponse).orNull,
      certainty: integer.as<1 | 2 | 3>().orNull,
      flagged: flag,
      sequence: integer,
      saved_at: integer.orNull,
      /** The responses that were checked. */
      tries: json(z.array(ItemResponse)),
      /** Null until something is saved. */
      key_scores: json(KeyScores).orNull,
      /** From 0 to 1, by the key. Null while the attempt is open, or if it needs a person. */
      fraction: real.orNull,
      /** The points that count for this answer: from a correction, or else a person's grade, or else the key. */
      points_hundredths: integer.orNull,
      /**
       * Copied from the answer's score in the grading slice, so that submitting needn't read scores. These points count instead
       * of the key.
       */
      manual_hundredths: integer.orNull,
      graded_at: integer.orNull,
      /** How often it was graded. Two graders can't overwrite each other. */
      grade_version: integer,
      /** The newer version whose key scores the answer since a regrade, or null. */
      key_version: integer.orNull,
    },
    key: ["id"],
    unique: { quiz_answers_by_attempt: ["attempt_id", "position"] },
    indexes: {
      quiz_answers_by_course: ["course_id"],
      quiz_answers_by_item: ["quiz_id", "item_id"],
      quiz_answers_by_student: ["student_id"],
    },
    distributedBy: "attempt_id",
    leavesRoom: true,
    personal: ["student_id", "manual_hundredths", "response", "tries", "key_scores", "points_hundredths"],
    person: { theirs: ["student_id"], shown: { by: "attempts" }, inView: true },
  }),

  /** A file that a student uploaded as an answer. */
  quiz_answer_files: table({
    columns: {
      id: text,
      course_id: text,
      attempt_id: text,
      answer_id: text,
      student_id: text,
      added_at: integer,
      ...fileColumns,
    },
    key: ["id"],
    indexes: { quiz_answer_files_by_course: ["course_id"], quiz_answer_files_by_attempt: ["attempt_id"] },
    personal: ["student_id", "file_name"],
    person: { theirs: ["student_id"], shown: { by: "attempts" }, inView: true },
  }),

  /** An assistant who grades one question for the whole class, although they're limited to their sections. */
  quiz_graders: table({
    columns: { course_id: text, quiz_id: text, item_id: text, grader_id: text },
    key: ["quiz_id", "item_id", "grader_id"],
    indexes: { quiz_graders_by_course: ["course_id"] },
    personal: ["grader_id"],
    person: { theirs: ["grader_id"], shown: "Questions to grade", inView: true },
  }),
});

export type QuizzesTables = RowsOf<typeof quizzesTables>;
export type QuizzesTable = QuizzesTables["quizzes"] & ActivityRow;

export type QuizAttemptsTable = QuizzesTables["quiz_attempts"];
export type QuizAnswersTable = QuizzesTables["quiz_answers"];
export type QuizAnswerFilesTable = QuizzesTables["quiz_answer_files"];

/** Declares an operation with these tables. */
export const operation = operationFor<QuizzesTables>();

/** Declares a job with these tables. */
export const job = jobFor<QuizzesTables>();
