/** What a gradebook knows beyond the grades in its columns. Progress reports and other LMSs get it from here. */
import type { Database } from "#engines/store/port.ts";
import { type Contributors, contributionPoint } from "#kernel/contributions/point.ts";
import type { EventType } from "#kernel/declare/event.ts";
import type { ClassQuestion } from "./work.ts";

export interface TotalsQuestion extends Omit<ClassQuestion, "excused"> {
  readonly slices: Contributors;
}

export interface ColumnQuestion extends TotalsQuestion {
  readonly columnId: string;
}

/** One student in one column of the gradebook, with the times that say what was known when. In milliseconds UTC. */
export interface WorkRecord {
  readonly columnId: string;
  /** 0 if it doesn't count toward the total. */
  readonly pointsMax: number;
  /** When it becomes missing for this student. Null if it never does. */
  readonly dueAt: number | null;
  readonly submittedAt: number | null;
  /** Null, like `percent`, while there is no grade. */
  readonly gradedAt: number | null;
  readonly percent: number | null;
}

/** How a student is doing, as instructors see it in the gradebook. All figures are percentages. */
export interface GradeStanding {
  /** Null while nothing counts. */
  readonly total: number | null;
  /** Where the lowest letter grade ends, or null if the course has no letters. */
  readonly passingGrade: number | null;
  /** Without what the student is excused from, and without anonymous work. */
  readonly work: readonly WorkRecord[];
}

/** Without a gradebook, no one is excused, no column is hidden, and there are no totals. */
export const gradebookFacts = contributionPoint<{
  /** Who is excused from what, by `gradeKey`: everyone in the course, or one student. */
  excused(database: Database, courseId: string, studentId?: string): Promise<ReadonlySet<string>>;
  /** The ids of the columns that students can't see. `courseIds` is never empty. */
  hiddenColumns(database: Database, courseIds: readonly string[]): Promise<ReadonlySet<string>>;
  /** By student. */
  totals(database: Database, question: TotalsQuestion): Promise<ReadonlyMap<string, GradeStanding>>;
  /**
   * The grades that these students see in one column, in hundredths of a point, including overrides. Students without
   * one are left out, and so are excused students.
   */
  shownGrades(database: Database, question: ColumnQuestion): Promise<ReadonlyMap<string, number>>;
  /** After which those may have changed, although the activity's own grades haven't. */
  readonly gradeEvents: readonly EventType<{ courseId: string; columnId: string }>[];
}>();
