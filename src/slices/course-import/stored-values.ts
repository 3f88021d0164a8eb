/** What the slice's JSON columns hold, where the API has no schema for it. */

import { z } from "zod";
import { PortableItem } from "#contributions/portable.ts";
import { CarriedRow } from "./carried-rows.ts";

/** The rows of an item, checked and with their new ids. */
const PlannedRows = z.object({
  rows: z.array(CarriedRow),
  /** Maps each id in the rows that refers to something to the id of the item that it is or belongs to. */
  itemIds: z.record(z.string(), z.string()),
  /** Whether the preview has left out some rows, or something that they name. */
  isIncomplete: z.boolean(),
});
export type PlannedRows = z.output<typeof PlannedRows>;

/** What a line keeps until it's applied. */
export const PlannedItem = z.object({
  item: PortableItem,
  key: z.string(),
  fingerprint: z.string(),
  /** Whether the item has a place in the course outline. */
  isPlaced: z.boolean(),
  /** Its column in the gradebook, unless that has the usual settings. */
  column: z.object({ categoryId: z.string().nullable(), counts: z.boolean() }).exactOptional(),
  /** Only in Lyceum's own exports. */
  rows: PlannedRows.exactOptional(),
});
export type PlannedItem = z.output<typeof PlannedItem>;
