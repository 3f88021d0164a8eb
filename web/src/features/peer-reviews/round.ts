/** The types and addresses that the pages of peer review share. */
import type { ReadOutput } from "../../client/contract.ts";

export type Round = ReadOutput<"reviews.getReviewRound">;
export type Review = ReadOutput<"reviews.getReview">;

export interface RoundProps {
  readonly courseId: string;
  readonly round: Round;
  readonly timeZone: string;
}

export const roundPath = (courseId: string, roundId: string) => `/courses/${courseId}/peer-review/${roundId}`;
export const reviewPath = (courseId: string, reviewId: string) => `/courses/${courseId}/reviews/${reviewId}`;
