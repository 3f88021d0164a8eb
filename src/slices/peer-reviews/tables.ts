/** The tables of the reviews slice. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { fileColumns } from "#kernel/attachments/file-columns.ts";
import { flag, integer, json, text } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import { ChosenLevel } from "#slices/grading/api.ts";
import { Note, Scores } from "./stored-values.ts";

export const reviewsTables = declareTables({
  /** The peer review of one assignment. Its activity belongs to the assignment's, and is published while it's turned on. */
  review_rounds: table({
    columns: {
      id: text,
      course_id: text,
      assignment_id: text,
      reviews_each: integer,
      anonymous: flag,
    },
    key: ["id"],
    unique: { review_rounds_by_assignment: ["assignment_id"] },
    indexes: { review_rounds_by_course: ["course_id"] },
    personal: [],
  }),

  /** When a round is next allocated, by its id. It's a table of its own because home pages watch the rounds. */
  review_checks: table({
    columns: { id: text, course_id: text, check_at: integer },
    assistantsMay: "do anything",
    key: ["id"],
    indexes: { review_checks_by_time: ["check_at"] },
    personal: [],
  }),

  /** One student's review of one submission. */
  peer_reviews: table({
    columns: {
      id: text,
      course_id: text,
      round_id: text,
      reviewer_id: text,
      /** Empty once the work is erased. */
      submission_id: text,
      /** The attempt that was the latest when the reviewer started. Until then it's null, and the submission can change. */
      attempt: integer.orNull,
      /** An optional review of work that would otherwise get none. */
      is_extra: flag,
      /** When the review was assigned. Its due date is this time plus the round's `due_after_ms`. */
      assigned_at: integer,
      submitted_at: integer.orNull,
      hidden_at: integer.orNull,
      comment: text,
      /** The chosen levels, as the rubric was then. */
      levels: json(z.array(ChosenLevel)),
      /** Only the points of `levels`, by criterion, so that the reviews of a whole class are cheap to compare. */
      scores: json(Scores),
      /** The annotations. */
      notes: json(z.array(Note)),
    },
    key: ["id"],
    indexes: {
      peer_reviews_by_course: ["course_id"],
      peer_reviews_by_round: ["round_id"],
      peer_reviews_by_reviewer: ["reviewer_id", "round_id"],
      peer_reviews_by_submission: ["submission_id"],
      peer_reviews_by_time: ["submitted_at", "assigned_at"],
    },
    personal: ["reviewer_id", "comment", "levels", "scores", "notes"],
    person: { theirs: ["reviewer_id"], shown: { by: "peer-reviews" }, inView: true },
  }),

  /** A submitted file as anonymous reviewers get it. `sha256` is empty unless it's ready. */
  review_files: table({
    columns: {
      id: text,
      course_id: text,
      submission_id: text,
      attempt: integer,
      state: text.as<"waiting" | "ready" | "withheld">(),
      ...fileColumns,
    },
    key: ["id"],
    indexes: { review_files_by_course: ["course_id"], review_files_by_attempt: ["submission_id", "attempt"] },
    personal: [],
  }),
});

export type ReviewsTables = RowsOf<typeof reviewsTables>;
export type RoundsTable = ReviewsTables["review_rounds"] & ActivityRow;
export type ReviewsTable = ReviewsTables["peer_reviews"];
export type FilesTable = ReviewsTables["review_files"];

export type Db = Kysely<ReviewsTables>;

/** Declares an operation with these tables. */
export const operation = operationFor<ReviewsTables>();
