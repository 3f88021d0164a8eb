/** Lets the tutor answer "Quiz me on loops" with a round of practice. */
import { type Contributors, contributionPoint } from "#kernel/contributions/point.ts";
import type { Viewing } from "./subject.ts";

export interface PracticeWish {
  readonly courseId: string;
  /** Where the materials cover the topic, best first. Empty if the student named none. */
  readonly places: readonly { readonly materialId: string; readonly heading: string }[];
}

export interface PracticeOffer {
  /** Of the skill. Empty for a round on the whole course. */
  readonly title: string;
  /** The page that starts the round. */
  readonly path: string;
}

/** Offers a round, or null if there are no questions on the topic. */
export const practiceOffers =
  contributionPoint<
    (
      viewing: Viewing & { readonly slices: Contributors },
      wish: PracticeWish,
    ) => Promise<PracticeOffer | null>
  >();
