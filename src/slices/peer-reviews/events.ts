/** Events about peer reviews. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

type RoundFacts = { roundId: string; courseId: string };
/** These students have new reviews to write. */
export const reviewsAssigned = eventType<RoundFacts & { reviewerIds: string[]; assignedAt: number }>(
  "peer_review.assigned",
);
/** These students are asked for an optional review. */
export const extraReviewsRequested = eventType<RoundFacts & { reviewerIds: string[] }>(
  "peer_review.extra_requested",
);
export const reviewSubmitted = eventType<RoundFacts & { reviewId: string; authorIds: string[] }>(
  "peer_review.submitted",
);
