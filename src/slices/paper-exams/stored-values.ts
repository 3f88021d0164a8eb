/** What the slice's JSON columns hold. */

import { z } from "zod";
import { Box } from "#engines/documents/scans/geometry.ts";

/** A picture that was cut from a page. Its file has the same name. */
export const CutPicture = z.object({ name: z.string(), box: Box });

/** The boxes of a choice question, as they were read. */
export const Reading = z.object({
  questionId: z.string(),
  marked: z.array(z.int()),
  isSure: z.boolean(),
  /** How much of the fullest box is covered with ink, from 0 to 1. Missing if it wasn't measured. */
  coverage: z.number().optional(),
});
export type Reading = z.output<typeof Reading>;

export const PageNote = z
  .strictObject({
    pageId: z.string().max(40),
    x: z.number().min(-2_000).max(20_000),
    y: z.number().min(-2_000).max(20_000),
    text: z.string().trim().max(300),
  })
  .meta({
    id: "PaperNote",
    description: "A grader's note at a spot on a page, in the coordinates of its pictures.",
  });
export type PageNote = z.output<typeof PageNote>;
