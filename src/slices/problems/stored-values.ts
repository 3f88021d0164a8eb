/** What the slice's JSON columns hold. */
import { z } from "zod";

/** What a student answers and rates on its own. A problem without parts has one. */
export const Part = z.object({
  /** The id of its mark. */
  partId: z.int(),
  label: z.string(),
  /** Markdown, like the hint and the steps. Cuts of a PDF are images in it. */
  statement: z.string(),
  hint: z.string(),
  answer: z.string(),
  /** The instructor's solution. */
  steps: z.array(z.string()),
  /** The problem and its solution as they were read, for a model. */
  text: z.string(),
  solutionText: z.string(),
});
export type Part = z.output<typeof Part>;

/** What a picture of a problem or a step says. */
export const PictureText = z
  .object({
    imageId: z.string(),
    markdown: z.string(),
    isByModel: z.boolean().meta({ description: "Whether AI wrote it down. An instructor has confirmed it." }),
    needsPicture: z.boolean().meta({ description: "Whether the picture shows more, such as a figure." }),
  })
  .meta({ id: "ProblemPictureText" });
export type PictureText = z.output<typeof PictureText>;

/** What a student has done on one part. */
export const PartWork = z.object({
  partId: z.int(),
  /** Oldest first. Empty for work on paper. */
  answers: z.array(z.string()),
  /** How each of them was read, in TeX. Missing or empty if it wasn't read as mathematics. */
  readings: z.array(z.string()).optional(),
  isStuck: z.boolean(),
  hasTried: z.boolean(),
  hasHint: z.boolean(),
  hasCoaching: z.boolean(),
  stepsShown: z.int(),
  /** From 0 to 1. Null until the part is finished, like `finishedAt`. */
  credit: z.number().nullable(),
  isSelfRated: z.boolean(),
  /** The step at which they say that they went wrong, from 1. 0 if they didn't say. */
  wrongStep: z.int(),
  finishedAt: z.int().nullable(),
});
export type PartWork = z.output<typeof PartWork>;
