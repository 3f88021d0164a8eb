/**
 * A cartridge from Lyceum also has its items as Lyceum stores them, as Canvas's has files of its own. The standard has no
 * place for drafts, dates and most types of questions. Anyone can write this file, so it's checked like the rest.
 */
import { z } from "zod";
import { CarriedRow } from "../../carried-rows.ts";

/** The identifier of an item is this and its key. */
export const ownPrefix = "lyceum-";
export const ownItemsPath = "lyceum/items.json";
/** Where the files of rows are. */
export const ownFilePath = (sha256: string) => `lyceum/files/${sha256}`;

export const OwnItem = z.object({
  key: z.string().regex(/^[0-9a-f]{32}$/),
  /** A newer Lyceum may know more. */
  kind: z.string(),
  title: z.string(),
  text: z.string(),
  isPublished: z.boolean(),
  /** Paths in the package. */
  images: z.array(z.string()),
  file: z.object({ path: z.string(), fileName: z.string() }).nullable(),
  settings: z.record(z.string(), z.json()),
  /** A file may leave out this field and the next two. */
  rows: z.array(CarriedRow).default([]),
  /** Items are added in this order, which is that of the outline. */
  position: z.int().optional(),
  /** As in a `FoundItem`. The standard's outline only has the kinds that the standard knows. */
  moduleKey: z.string().nullable().optional(),
});
export type OwnItem = z.output<typeof OwnItem>;
