/** What a regrade request stores, whatever kind of work it's about. */
import { flag, integer, type RowOf, text } from "#kernel/declare/column.ts";

/** Spread these into the table, next to the ids of the request, the student and the work. */
export const regradeRequestColumns = {
  /** The release that the regrade request is about. */
  released_at: integer,
  points_hundredths: integer,
  reason: text,
  state: text.as<"open" | "answered">(),
  outcome: text.as<"changed" | "unchanged">().orNull,
  answer: text,
  opened_at: integer,
  answered_by: text.orNull,
  answered_at: integer.orNull,
  /** Whether the student may request a regrade again for the same release. */
  reopened: flag,
  version: integer,
  updated_by: text,
  updated_at: integer,
};

export type RegradeRequestColumns = RowOf<typeof regradeRequestColumns>;
