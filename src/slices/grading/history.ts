/** The history of what graders gave, with levels and feedback. The points alone, for every kind of work, are in `grade_history`. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import type { GradingTables, ScoreChange } from "./tables.ts";

const tables = (database: Database) => tablesOf<GradingTables>(database);

/** What a command and a step of a job both have. */
export interface Recording {
  readonly tx: Database;
  readonly now: number;
  readonly newId: () => string;
}

/** What an entry has unless it says otherwise. */
const blankEntry = {
  ...{ version: null, from_hundredths: null, late_percent: 0, after_late_hundredths: null },
  ...{ levels: null, rubric_version: null, chosen_levels: null, deductions: null, feedback: "", reason: "" },
};

type Entry = Omit<ScoreChange, "id" | "changed_at" | keyof typeof blankEntry> &
  Partial<Pick<ScoreChange, keyof typeof blankEntry>>;

/** Adds an entry. Its id sorts after those of everything that happened before. */
export async function addToHistory({ tx, now, newId }: Recording, entry: Entry): Promise<void> {
  await tables(tx)
    .insertInto("score_changes")
    .values({ ...blankEntry, ...entry, id: newId(), changed_at: now })
    .execute();
}

/** A query for entries, to narrow down. */
export const selectChanges = (database: Database) => tables(database).selectFrom("score_changes");

type OfAttempt = Pick<ScoreChange, "work_id" | "attempt">;

/** Moves the history of an attempt that has become part of other work. */
export async function moveChanges(tx: Database, from: OfAttempt, to: OfAttempt): Promise<void> {
  await tables(tx)
    .updateTable("score_changes")
    .set(to)
    .where("work_id", "=", from.work_id)
    .where("attempt", "=", from.attempt)
    .execute();
}

/** Deletes up to `limit` entries of a piece of work. Returns how many those were. */
export async function dropChanges(tx: Database, workId: string, limit: number): Promise<number> {
  const some = selectChanges(tx).select("id").where("work_id", "=", workId).orderBy("id").limit(limit);
  const { numDeletedRows } = await tables(tx)
    .deleteFrom("score_changes")
    .where("id", "in", some)
    .executeTakeFirstOrThrow();
  return Number(numDeletedRows);
}
