/** While a student has graded work open, the tutor and search follow the rules of that work. */
import type { Database } from "#engines/store/port.ts";
import { type Contributors, contributionPoint, gather } from "#kernel/contributions/point.ts";
import type { Subject, Viewing } from "./subject.ts";

export interface AttemptedWork {
  readonly id: string;
  readonly title: string;
  /** Whether it's worth any points. */
  readonly isGraded: boolean;
  /** An exam is closed book, unless an instructor chooses otherwise. */
  readonly isExam?: boolean;
  /** When the time for it is up, or null. Late work can stay open after that. */
  readonly endsAt: number | null;
}

/** Work that instructors can limit help with. */
export const attemptedWork = contributionPoint<{
  readonly about: Subject;
  /** All in the course, drafts included, with the dates for everyone. */
  inCourse(database: Database, courseId: string): Promise<readonly AttemptedWork[]>;
  /** What this student can work on right now, with their own dates. `loadText` gives the text of the task. */
  open(
    student: Viewing,
    courseId: string,
  ): Promise<readonly (AttemptedWork & { loadText(): Promise<string> })[]>;
  /** The courses in which the student may have an exam open. Every search asks, so it must be quick. */
  coursesWithExams?(student: Viewing, courseIds: readonly string[]): Promise<readonly string[]>;
}>();

/** A course in which someone may look nothing up right now. */
export interface ClosedBook {
  readonly courseId: string;
  /** Tells them why, and until when. */
  readonly message: string;
}

/** Says which of these courses are closed to the actor's searches. `courseIds` is never empty. */
export const closedBooks =
  contributionPoint<
    (
      viewing: Viewing & { readonly slices: Contributors },
      courseIds: readonly string[],
    ) => Promise<readonly ClosedBook[]>
  >();

/** Those of the courses that are closed to the person now. */
export async function closedAmong(
  asking: Viewing & { readonly slices: Contributors },
  things: Iterable<{ readonly courseId: string }>,
): Promise<ClosedBook[]> {
  const courseIds = [...new Set(Array.from(things, ({ courseId }) => courseId))];
  // Jobs that write questions or slides read as Lyceum itself, which takes no exams.
  return courseIds.length === 0 || asking.actor.kind !== "person"
    ? []
    : gather(closedBooks.of(asking.slices), (among) => among(asking, courseIds));
}
