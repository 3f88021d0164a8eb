import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { loadSubmitters } from "#slices/assignments/api.ts";
import { mayReview, takesPartInRound } from "../policy.ts";
import { emptiedReview, progressOf, receivedReviews, selectReviews, stateOf } from "../review/reviews.ts";
import { ReviewState, roundIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { loadRound } from "./rounds.ts";

/** The list names no student and no submission, so allocation can swap a review for another unnoticed until it's started. */
export const listMyReviews = operation({
  name: "reviews.listMyReviews",
  summary: "Lists the reviews that you have to write, and those of your own work.",
  kind: "read",
  input: z.strictObject({ roundId: roundIdField }),
  output: z.object({
    mayReview: z.boolean().meta({ description: "Whether you have submitted, and `opensAt` has passed." }),
    opensAt: z.int().nullable().meta({ description: "Your due date for the assignment." }),
    dueAt: z.int().nullable().meta({ description: "When your reviews are due." }),
    toWrite: z.array(
      z
        .object({
          reviewId: z.string(),
          state: ReviewState,
          isExtra: z.boolean(),
          isErased: z
            .boolean()
            .meta({ description: "The work was erased. Your review still counts, but can't be opened." }),
        })
        .meta({ id: "ReviewToWrite" }),
    ),
    receivedIds: z.array(z.string()),
  }),
  policy: takesPartInRound,
  async handle({ found, actor, db, now }) {
    const { personId } = personOf(actor);
    const round = await loadRound(db, found.row);
    const [own] = await loadSubmitters(db, round.assignment, [personId]);
    const reviews = await selectReviews(db)
      .where("reviewer_id", "=", personId)
      .where("round_id", "=", round.id)
      .execute();
    return {
      mayReview: own !== undefined && mayReview(own, now),
      opensAt: own?.deadline ?? null,
      dueAt: progressOf(round, reviews, now)?.dueAt ?? null,
      toWrite: reviews
        .toSorted((one, other) => Number(one.is_extra) - Number(other.is_extra))
        .map((row) => ({
          reviewId: row.id,
          state: stateOf(row),
          isExtra: row.is_extra,
          isErased: row.submission_id === emptiedReview.submission_id,
        })),
      receivedIds: (await receivedReviews(db, own)).map(({ id }) => id),
    };
  },
});
