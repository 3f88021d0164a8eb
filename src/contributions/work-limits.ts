/** What the guards and sections of the courses slice need to know about work. */

import { contributionPoint } from "#kernel/contributions/point.ts";
import type { Question } from "#kernel/declare/policy.ts";
import type { Dates } from "./assigned.ts";
import type { Asking, Looking, School } from "./subject.ts";

/** A course in which someone may look nothing up right now. */
export interface ClosedBook {
  readonly courseId: string;
  /** The work that closes it. */
  readonly activityIds: readonly string[];
  /**
   * Whether the student is between two attempts. Then only the tutor and search are paused, because the student may never use the
   * remaining attempt.
   */
  readonly isBetweenAttempts: boolean;
  /** Tells them why, and until when. */
  readonly message: string;
}

/** Says which of these courses are closed to the actor. `courseIds` is never empty. */
export const closedBooks =
  contributionPoint<(asking: Asking, courseIds: readonly string[]) => Promise<readonly ClosedBook[]>>();

/** An exam in a room. It locks a student out of everything else, in all courses and with all their sign-ins. */
export interface ExamLock {
  readonly courseId: string;
  /** The exam. In Safe Exam Browser without an attempt, those that could be started there. */
  readonly activityIds: readonly string[];
  readonly hasAttempt: boolean;
  /** Whether the request comes from the browser in the room. */
  readonly isHere: boolean;
  readonly message: string;
}

/** Finds the lock for a request, or null. Every request asks, so it must be quick. */
export const examLocks = contributionPoint<(question: Question<unknown>) => Promise<ExamLock | null>>();

/** What staff have written to a student in a course since some time, in Markdown. An open attempt shows it. */
export const staffMessages =
  contributionPoint<
    (
      reader: Pick<Asking, "database" | "actor">,
      courseId: string,
      since: number,
    ) => Promise<readonly { readonly at: number; readonly text: string; readonly isReply?: boolean }[]>
  >();

/** How far one student is with one activity. */
export interface WorkProgress {
  readonly isStarted: boolean;
  /** Also true if it was graded and then withdrawn. */
  readonly isSubmitted: boolean;
  readonly submittedAt: number | null;
  /** The student, or the group with which they have submitted it. Before that, their current group. */
  readonly ownerId: string | null;
  /** If so, nothing that staff can see may depend on the fields above. */
  readonly isStartSecret: boolean;
  readonly deadline: number | null;
  /** Whether it's missing after the deadline unless they submit it. False if they had no chance to. */
  readonly isExpected: boolean;
}

/** What the courses slice has to know about activities. Their slices come after it, so it can't import them. */
export const workProgress = contributionPoint<{
  /** The progress of each of these students in each of these activities, by `gradeKey`. Includes those in the trash. */
  ofStudents(
    looking: Looking,
    courseId: string,
    question: { readonly ids: ReadonlySet<string>; readonly studentIds: readonly string[] },
  ): Promise<Iterable<readonly [string, WorkProgress]>>;
  /** Whether the activity is graded anonymously and anyone has started it. Staff must then not learn who has. */
  hidesWhoStarted(school: School, id: string): Promise<boolean>;
  /** The ids of all such activities of a course, including those in the trash. */
  startedAnonymousIds(school: School, courseId: string): Promise<string[]>;
  /** The dates that an extension grants a student or group in the activity. */
  grantedDates(school: School, id: string, ownerId: string): Promise<Partial<Dates>>;
  /** The dates for everyone, if the id is an activity of the course. One in the trash only counts with `inTrash`. */
  mainDates(
    school: School,
    courseId: string,
    id: string,
    options?: { readonly inTrash: true },
  ): Promise<Dates | undefined>;
  /** The activity's dates, but only those that staff can set for its kind. */
  settableDates(school: School, id: string): Promise<Partial<Dates> | undefined>;
}>();
