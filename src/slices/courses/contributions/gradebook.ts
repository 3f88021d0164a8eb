/** What a gradebook knows beyond the grades in its columns. The progress slice reads it. */
import type { Database } from "#engines/store/port.ts";
import { type Contributors, contributionPoint } from "#kernel/contributions/point.ts";
import type { ClassQuestion } from "./work.ts";

export interface TotalsQuestion extends Omit<ClassQuestion, "excused"> {
  readonly slices: Contributors;
}

/** Without a gradebook, no one is excused, no column is hidden, and there are no totals. */
export const gradebookFacts = contributionPoint<{
  /** Who is excused from what, by `markKey`: everyone in the course, or one student. */
  excused(database: Database, courseId: string, studentId?: string): Promise<ReadonlySet<string>>;
  /** The ids of the columns that students can't see. `courseIds` is never empty. */
  hiddenColumns(database: Database, courseIds: readonly string[]): Promise<ReadonlySet<string>>;
  /** Each student's total in percent, as instructors see it. Null while nothing counts. */
  totals(database: Database, question: TotalsQuestion): Promise<ReadonlyMap<string, number | null>>;
}>();
