/** The plan of a deck, which the instructor edits before any slide is written. */
import { z } from "zod";
import { plainText, requiredText, SlideKind, slidesMax, titleLengthMax } from "./slide.ts";

export const OutlineEntry = z
  .strictObject({
    title: requiredText(titleLengthMax),
    kind: SlideKind,
    brief: plainText(4_000)
      .default("")
      .meta({ description: "What the slide should say, one point on each line." }),
    passageIds: z.array(z.string().max(200)).max(12).default([]).meta({
      description: "The passages that it's written from. Without any, they're found by its title and brief.",
    }),
  })
  .meta({ id: "DeckOutlineEntry", description: "The plan for one slide." });
export type OutlineEntry = z.output<typeof OutlineEntry>;

export const Outline = z
  .array(OutlineEntry)
  .min(1, "Add at least one slide.")
  .max(slidesMax, `A deck can have up to ${slidesMax} slides.`);
export type Outline = z.output<typeof Outline>;
