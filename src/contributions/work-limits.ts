/** What slices add to the limits on students and teaching assistants. The guards in `src/slices/courses/work/` apply them. */
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { Assigned } from "./assigned.ts";
import type { DeclaredWork } from "./grades.ts";
import type { Asking } from "./subject.ts";

/** A course in which someone may look nothing up right now. */
export interface ClosedBook {
  readonly courseId: string;
  /** The work that closes it. */
  readonly activityIds: readonly string[];
  /** Then only the tutor and search are paused, because the student may never use the attempt that is left. */
  readonly isBetweenAttempts: boolean;
  /** Tells them why, and until when. */
  readonly message: string;
}

/** Says which of these courses are closed to the actor. `courseIds` is never empty. */
export const closedBooks =
  contributionPoint<(asking: Asking, courseIds: readonly string[]) => Promise<readonly ClosedBook[]>>();

export type ComparedWork = DeclaredWork & { readonly isVisible: boolean; readonly assigned: Assigned };

/** What is fixed about some work or a column once it's started, as values to compare. */
export type Settings = Pick<DeclaredWork, "id" | "title" | "isStarted"> & {
  readonly values: readonly unknown[];
};

/** More that only instructors can change, such as how the gradebook counts a column. */
export const instructorSettings =
  contributionPoint<
    (asking: Asking, courseId: string, work: readonly ComparedWork[]) => Promise<Settings[]>
  >();
