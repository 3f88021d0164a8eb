/** The tables of the reviews slice. */
import type { Kysely } from "kysely";
import type { FileColumns } from "#kernel/attachments/file-columns.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { Versioned } from "#slices/courses/api.ts";

/** The peer review of one assignment. */
export interface RoundsTable extends Versioned {
  id: string;
  course_id: string;
  assignment_id: string;
  title: string;
  enabled: 0 | 1;
  reviews_each: number;
  /** How long students have for their reviews. */
  days: number;
  anonymous: 0 | 1;
  /** For writing all reviews. 0 for no column in the gradebook. */
  points_hundredths: number;
}

/** One student's review of one submission. */
export interface ReviewsTable {
  id: string;
  course_id: string;
  round_id: string;
  reviewer_id: string;
  /** Empty once the work is erased. */
  submission_id: string;
  /** The attempt that was the latest when the reviewer started. Until then it's null, and the submission can change. */
  attempt: number | null;
  /** An optional review of work that would otherwise get none. */
  is_extra: 0 | 1;
  /** The round's days count from here. */
  assigned_at: number;
  submitted_at: number | null;
  hidden_at: number | null;
  comment: string;
  /** JSON: the chosen levels, as the rubric was then. */
  levels: string;
  /** JSON: only their points by criterion, so that a whole class is cheap to compare. */
  scores: string;
  /** JSON: the annotations. */
  notes: string;
}

/** A submitted file as anonymous reviewers get it. `sha256` is empty unless it's ready. */
export interface FilesTable extends FileColumns {
  id: string;
  course_id: string;
  submission_id: string;
  attempt: number;
  state: "waiting" | "ready" | "withheld";
}

export interface ReviewsTables {
  review_rounds: RoundsTable;
  /** When a round is next allocated, by its id. It's a table of its own because home pages watch the rounds. */
  review_checks: { id: string; course_id: string; check_at: number };
  peer_reviews: ReviewsTable;
  review_files: FilesTable;
}

export type Db = Kysely<ReviewsTables>;

/** All tables, with the columns that contain personal data. */
export const reviewsTables: Readonly<Record<keyof ReviewsTables, TableFacts>> = {
  review_rounds: { personal: ["updated_by"] },
  review_checks: { personal: [] },
  peer_reviews: { personal: ["reviewer_id", "comment", "levels", "scores", "notes"] },
  review_files: { personal: [] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<ReviewsTables>();
