/** Lets the tutor answer "Quiz me on loops" with a problem or a round of practice, and find the problems of a course. Tells instructors what waits. */
import type { Database } from "#engines/store/port.ts";
import { type Contributors, contributionPoint } from "#kernel/contributions/point.ts";
import type { Asking, Viewing } from "./subject.ts";

export interface PracticeWish {
  readonly courseId: string;
  /** Where the materials cover the topic, best first. Empty if the student named none. */
  readonly places: readonly { readonly materialId: string; readonly heading: string }[];
}

export interface PracticeOffer {
  readonly kind: "problem" | "round";
  /** The title of the problem or skill. Empty for a round on the whole course. */
  readonly title: string;
  /** The page that starts it. */
  readonly path: string;
}

/** Offers an unsolved problem on the topic, or else a round. Null if there is neither. */
export const practiceOffers =
  contributionPoint<
    (
      viewing: Viewing & { readonly slices: Contributors },
      wish: PracticeWish,
    ) => Promise<PracticeOffer | null>
  >();

/** A problem as its sheet states it, without its hints, key or solution. */
export interface PracticeProblem {
  readonly id: string;
  readonly sheetTitle: string;
  readonly label: string;
  readonly text: string;
}

/** The problems that the tutor can look up and cite. */
export const practiceProblems = contributionPoint<{
  /** Those that the actor can work on now, sheet by sheet. */
  openTo(asking: Asking, courseId: string): Promise<readonly PracticeProblem[]>;
  path(problem: Readonly<Record<"courseId" | "id", string>>): string;
}>();

/** Counts the flashcards that wait for an instructor. Courses without any are left out. `courseIds` is never empty. */
export const waitingCards =
  contributionPoint<
    (
      database: Database,
      courseIds: readonly string[],
    ) => Promise<readonly { readonly courseId: string; readonly count: number; readonly path: string }[]>
  >();
