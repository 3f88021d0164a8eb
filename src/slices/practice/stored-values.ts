/** What the slice's JSON columns hold, where the API has no schema for it. */
import { z } from "zod";
import { CardRating } from "./schema.ts";

export const CardReview = z.object({
  /** Milliseconds UTC. */
  at: z.number(),
  rating: CardRating,
});
export type CardReview = z.output<typeof CardReview>;
