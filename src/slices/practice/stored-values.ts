/** What the slice's JSON columns hold, where the API has no schema for it. */
import { z } from "zod";
import { ItemResponse, ItemScore } from "#slices/question-bank/api.ts";
import { CardRating } from "./schema.ts";

export const CardReview = z.object({
  /** Milliseconds UTC. */
  at: z.number(),
  rating: CardRating,
});
export type CardReview = z.output<typeof CardReview>;

/** Mathematics and quantities are kept with their score, which says how they were read. */
export const ScoredResponse = ItemResponse.extend({ score: ItemScore.optional() });
