/** What the guards and sections of the courses slice need to know about work. */

import type { Database } from "#engines/store/port.ts";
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

/** What decides how students owe an activity, besides its dates. */
export interface OwedActivity {
  readonly id: string;
  readonly course_id: string;
  readonly parent_id: string | null;
  readonly group_set_id: string | null;
}

/** An activity, with how far some students and groups are. */
export interface OwedWork extends OwedActivity {
  /** If so, nothing that staff can see may depend on `progressOf`. */
  readonly isStartSecret: boolean;
  progressOf(ownerId: string): {
    readonly isInProgress: boolean;
    /** Also true if it was graded and then withdrawn. */
    readonly isSubmitted: boolean;
    /** The group with which a student has submitted it. */
    readonly groupId: string | null;
  };
  hasExtension(ownerId: string): boolean;
  /** The deadline with these assigned dates and the extensions of these owners. Null for a draft. */
  deadlineOf(assigned: readonly Dates[], ownerIds: readonly string[]): number | null;
}

/** What the courses slice has to know about activities. Their slices come after it, so it can't import them. */
export const workProgress = contributionPoint<{
  /** The activities of a course, with those in the trash. */
  activitiesIn(database: Database, courseId: string): Promise<readonly OwedActivity[]>;
  /** The activities among `ids`, with the progress of these students and groups. */
  owedWork(
    school: School,
    question: {
      readonly courseId: string;
      readonly ids: ReadonlySet<string>;
      readonly studentIds: readonly string[];
      readonly groupIds: readonly string[];
    },
  ): Promise<readonly OwedWork[]>;
  /** Whether the activity is graded anonymously and anyone has started it. Staff must then not learn who has. */
  hidesWhoStarted(school: School, id: string): Promise<boolean>;
  /** The ids of all such activities of a course, including those in the trash. */
  startedAnonymousIds(school: School, courseId: string): Promise<string[]>;
  /** The title of work that the student's group in this set is in the middle of, if there is any. */
  unfinishedWork(
    looking: Looking,
    member: { readonly courseId: string; readonly groupSetId: string; readonly personId: string },
  ): Promise<string | undefined>;
  /** The dates for everyone, if the id is an activity of the course. */
  mainDates(school: School, courseId: string, id: string): Promise<Dates | undefined>;
  /** The activity's dates, but only those that staff can set for its kind. */
  settableDates(school: School, id: string): Promise<Partial<Dates> | undefined>;
}>();
