/** The columns that a slice adds to the gradebook. Categories, overrides, totals and exports then work for them. */

import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { NewThing } from "./news.ts";
import type { Subject, SubjectAddress } from "./subject.ts";

export interface GradedWork {
  readonly id: string;
  readonly title: string;
  readonly hundredthsMax: number;
  /** Milliseconds UTC, for everyone without an extension. */
  readonly dueAt: number | null;
  /** When missing work counts as missing, for everyone without an extension. */
  readonly missingAfter: number | null;
  /** Whether graders don't see names. Then nothing may appear next to one. */
  readonly hidesNames: boolean;
}

/** What we know about one student and one activity. */
export interface StudentMark {
  /** Null if not graded. */
  readonly hundredths: number | null;
  /** Who graded it last, and when. Null if not graded. */
  readonly gradedBy: string | null;
  readonly gradedAt: number | null;
  readonly isReleased: boolean;
  readonly isHandedIn: boolean;
  /** When the work that counts came in. Null if it hasn't, or if that isn't known. */
  readonly submittedAt: number | null;
  /** Whether the student could have submitted in time. Otherwise nothing is missing. */
  readonly isExpected: boolean;
  /** The student's or group's later due date, or null. */
  readonly ownDueAt: number | null;
  /** When missing work of this student counts as missing, if later than for everyone. */
  readonly ownMissingAfter: number | null;
}

/** A student who has done nothing yet. Sources can leave these out. */
export const unmarked: StudentMark = {
  hundredths: null,
  gradedBy: null,
  gradedAt: null,
  isReleased: false,
  isHandedIn: false,
  submittedAt: null,
  isExpected: true,
  ownDueAt: null,
  ownMissingAfter: null,
};

/** The key for one student and one activity in a map. */
export function markKey(workId: string, studentId: string): string {
  return `${workId} ${studentId}`;
}

export interface WaitingWork {
  readonly id: string;
  readonly courseId: string;
  readonly title: string;
  /** Submissions whose latest attempt isn't graded. */
  readonly toGrade: number;
  /** Grades that students can't see yet. */
  readonly toRelease: number;
  /** Since when the oldest of them has been waiting. If names are hidden, it must not depend on which are graded. */
  readonly waitingSince: number;
}

export interface GraderQuestion {
  /** Courses in which the person can grade. Never empty. */
  readonly taught: readonly string[];
  /** The ones where the person can also release grades. */
  readonly managed: readonly string[];
  readonly limit: number;
}

export interface NewGradesQuestion {
  readonly personId: string;
  /** Never empty. */
  readonly courseIds: readonly string[];
  readonly since: number;
  readonly now: number;
  readonly limit: number;
}

export type NewGrade = NewThing & Pick<GradedWork, "hidesNames">;

export interface GradeSource {
  readonly about: Subject;
  /** The page where it's graded. */
  gradingPath(address: SubjectAddress): string;
  /** A column for each activity that students can see. */
  columns(database: Database, courseId: string): Promise<readonly GradedWork[]>;
  /** The grades of one to a few hundred students, by `markKey`. The gradebook hides unreleased and anonymous ones. */
  marks(
    database: Database,
    students: { readonly courseId: string; readonly studentIds: readonly string[]; readonly now: number },
  ): Promise<ReadonlyMap<string, StudentMark>>;
  /** For a grader's home page: what there is to grade or release, longest waiting first. */
  waiting?(database: Database, question: GraderQuestion): Promise<readonly WaitingWork[]>;
  /** For a student's home page: grades released after `since`, latest first. */
  released?(database: Database, question: NewGradesQuestion): Promise<readonly NewGrade[]>;
}

/** Adds columns to the gradebook. */
export const gradeColumns = contributionPoint<GradeSource>();
