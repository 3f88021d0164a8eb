/** What the slice's JSON columns hold, where the API has no schema for it. */
import { z } from "zod";
import { PortableItem } from "#contributions/portable.ts";

/** What a line keeps until it's applied. */
export const PlannedItem = z.object({
  item: PortableItem,
  key: z.string(),
  fingerprint: z.string(),
  /** Whether the outline has it. */
  isPlaced: z.boolean(),
  /** Its column in the gradebook, unless that has the usual settings. */
  column: z.object({ categoryId: z.string().nullable(), counts: z.boolean() }).exactOptional(),
});
export type PlannedItem = z.output<typeof PlannedItem>;
