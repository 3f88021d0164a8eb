/**
 * Graded work, declared once. Its column, the tutor's mode, its reserved keys, the limits of teaching assistants and what
 * a module hides all follow from this. See `src/slices/courses/work/`.
 */

import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import type { GradableTask, TaskAddress } from "./gradable.ts";
import type { NewThing } from "./news.ts";
import type { Subject, SubjectAddress, Viewing } from "./subject.ts";

export interface GradedWork {
  readonly id: string;
  readonly title: string;
  /** 0 if it isn't graded. */
  readonly hundredthsMax: number;
  /** Milliseconds UTC, like all dates here for everyone without an extension. */
  readonly dueAt: number | null;
  /** When students can begin. */
  readonly opensAt?: number | null;
  /** When no more work is accepted. */
  readonly closesAt?: number | null;
  /** When missing work counts as missing. */
  readonly missingAfter?: number | null;
  /** Whether any student has begun it. */
  isStarted(): Promise<boolean>;
  /** The task, so that the tutor recognizes it. */
  loadText?(): Promise<string>;
  /** What students open and modules hold, if that isn't the work itself. */
  readonly activityId?: string;
  /** By default, if it's graded. */
  readonly hasColumn?: boolean;
  /** False if its column only shows results, and is left out of the total. */
  readonly counts?: boolean;
  readonly isDraft?: boolean;
  /** An exam is closed book, unless an instructor chooses otherwise. Its source needs `coursesWithExams`. */
  readonly isExam?: boolean;
  /** Whether graders don't see names. Then nothing may appear next to one. */
  readonly hidesNames?: boolean;
  /** Whether students always see the keys as they go. */
  readonly showsKeys?: boolean;
}

/** Work that one student can do now. */
export interface OpenWork extends Pick<GradedWork, "id" | "loadText"> {
  /** When their time is up, or null. Late work can stay open after that. */
  readonly endsAt: number | null;
  /** For work that is taken in attempts: whether one is running, or the student only has one left. */
  readonly attempt?: "running" | "unused";
}

/**
 * `reserved`: the keys must stay secret. `open`: it isn't graded, but students can still take it. `revealed`: it's over
 * for everyone, and students may see the keys. They were asked the questions as those were at `askedAt`.
 */
export type UseState =
  | { readonly state: "reserved" | "open" }
  | { readonly state: "revealed"; readonly askedAt: number };

/** The questions of the bank that some work asks, and the pools that it draws from. */
export type ItemUse = UseState & {
  readonly id: string;
  readonly title: string;
  /** When it was last changed, if it's graded and someone can still take it. Otherwise null. */
  readonly pendingSince: number | null;
  readonly itemIds: readonly string[];
  readonly pools: readonly {
    readonly category: string[];
    readonly tags: string[];
    readonly type?: string | undefined;
    readonly difficulty?: string | undefined;
  }[];
};

/** What we know about one student and one activity. */
export interface StudentGrade {
  /** Null if not graded. */
  readonly hundredths: number | null;
  /** Who graded it last, and when. Null if not graded. */
  readonly gradedBy: string | null;
  readonly gradedAt: number | null;
  readonly isReleased: boolean;
  readonly isSubmitted: boolean;
  /** When the work that counts came in. Null if it hasn't, or if that isn't known. */
  readonly submittedAt: number | null;
  /** Whether the student could have submitted in time. Otherwise nothing is missing. */
  readonly isExpected: boolean;
  /** The student's or group's due date, if it isn't the one for everyone. */
  readonly ownDueAt: number | null;
  /** When missing work of this student counts as missing, if that isn't the time for everyone. */
  readonly ownMissingAfter: number | null;
}

/** A student who has done nothing yet. Sources can leave these out. */
export const ungraded: StudentGrade = {
  hundredths: null,
  gradedBy: null,
  gradedAt: null,
  isReleased: false,
  isSubmitted: false,
  submittedAt: null,
  isExpected: true,
  ownDueAt: null,
  ownMissingAfter: null,
};

/** The key for one student and one activity in a map. */
export function gradeKey(workId: string, studentId: string): string {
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
  /** For a limited assistant: only the work of these students counts. */
  readonly among?: ReadonlySet<string> | undefined;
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

export type NewGrade = NewThing & { readonly hidesNames: boolean };

export interface GradeSource {
  readonly about: Subject;
  /** Points for taking part, such as attendance. There is nothing to solve, so the tutor has no mode for it. */
  readonly isParticipation?: true;
  /** The page where it's graded. */
  gradingPath(address: SubjectAddress): string;
  /** All in the course, also drafts and what modules hide. */
  inCourse(database: Database, courseId: string): Promise<readonly GradedWork[]>;
  /** What a student has open, with their own dates. By default, that follows from `about`, the dates and `grades`. */
  openTo?(student: Viewing, courseId: string): Promise<readonly OpenWork[]>;
  /** The courses in which the student may have an exam open. Most of their requests ask, so it must be quick. */
  coursesWithExams?(student: Viewing, courseIds: readonly string[]): Promise<readonly string[]>;
  /** What it asks from the question bank, drafts included. */
  questions?(
    database: Database,
    question: { readonly courseId: string; readonly now: number },
  ): Promise<readonly ItemUse[]>;
  /** The grades of one to a few hundred students, by `gradeKey`. The gradebook hides unreleased and anonymous ones. */
  grades(
    database: Database,
    students: { readonly courseId: string; readonly studentIds: readonly string[]; readonly now: number },
  ): Promise<ReadonlyMap<string, StudentGrade>>;
  /** What these students have begun that `grades` doesn't show, as `gradeKey`s. They keep it if they change sections. */
  started?(
    database: Database,
    students: { readonly courseId: string; readonly studentIds: readonly string[] },
  ): Promise<readonly string[]>;
  /** Offers it for grading with AI. Returns null if the slice has no such task in that course. */
  gradableTask?(database: Database, address: TaskAddress): Promise<GradableTask | null>;
  /** For a grader's home page: what there is to grade or release, longest waiting first. */
  waiting?(database: Database, question: GraderQuestion): Promise<readonly WaitingWork[]>;
  /** For a student's home page: grades released after `since`, latest first. */
  released?(database: Database, question: NewGradesQuestion): Promise<readonly NewGrade[]>;
}

/** Work with the defaults for what its slice has left out. */
export type DeclaredWork = Required<GradedWork> & { readonly source: GradeSource };

/** Declares a kind of graded work. */
export const gradedWork = contributionPoint<GradeSource>();

/** The files that belong to the task of some work, so that the tutor recognizes what they ask. */
export const taskFiles =
  contributionPoint<(database: Database, work: SubjectAddress) => Promise<readonly FileReference[]>>();
