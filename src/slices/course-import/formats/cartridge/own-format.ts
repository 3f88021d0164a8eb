/**
 * A cartridge from Lyceum also has its items as Lyceum stores them, as Canvas's has files of its own. The standard has no
 * place for drafts, dates and most types of questions. Anyone can write this file, so it's checked like the rest.
 */
import { z } from "zod";

/** The identifier of an item is this and its key. */
export const ownPrefix = "lyceum-";
export const ownItemsPath = "lyceum/items.json";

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
});
export type OwnItem = z.output<typeof OwnItem>;
