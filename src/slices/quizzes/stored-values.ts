/** What the slice's JSON columns hold, where the API has no schema for it. */
import { z } from "zod";
import { ItemScore } from "#slices/question-bank/api.ts";

export const KeyScores = z.object({
  /** The score of the saved response. Students must not learn it before they check or submit. */
  saved: ItemScore.nullable(),
  /** The score of the latest try that was checked. */
  checked: ItemScore.nullable(),
  /** The fraction of each try. */
  tries: z.array(z.number().nullable()).readonly(),
  /** Set while the saved response has mathematics that hasn't been scored. */
  isUnscored: z.literal(true).optional(),
});
export type KeyScores = z.output<typeof KeyScores>;
