/** What the slice's JSON columns hold, where the API has no schema for it. */
import { z } from "zod";
import { GamePoll } from "./schema.ts";

/** A version of an item never changes, so editing the bank or the quiz doesn't change what a game asks. */
export const FrozenItem = z.object({
  itemId: z.string(),
  version: z.number(),
  /** The newer version whose key it has since a correction. */
  keyVersion: z.number().exactOptional(),
  /** Decides the variant and the order of options, which are the same for all players. */
  seed: z.number(),
  imageIds: z.array(z.string()).readonly(),
});
export type FrozenItem = z.output<typeof FrozenItem>;

export const FrozenQuestion = z.union([FrozenItem, GamePoll]);
export type FrozenQuestion = z.output<typeof FrozenQuestion>;
