/** The plan of a deck, which the instructor edits before any slide is written. */
import { z } from "zod";
import { altLengthMax, plainText, requiredText, SlideKind, slidesMax, titleLengthMax } from "./slide.ts";

const PlannedFigure = z
  .strictObject({
    materialId: z.string().max(64),
    pictureId: z.string().max(64).meta({ description: "Within the material, as in the tutor's quotations." }),
    alt: requiredText(altLengthMax),
    imageId: z.string().max(64).default("").meta({
      description:
        "Its copy from `slides.addDeckImage`, which the web app makes. Without one, the slide is left out.",
    }),
  })
  .meta({
    id: "DeckPlannedFigure",
    description: "A picture in a material. The entry's brief is its caption.",
  });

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
    figure: PlannedFigure.optional(),
  })
  .meta({ id: "DeckOutlineEntry", description: "The plan for one slide." });
export type OutlineEntry = z.output<typeof OutlineEntry>;

export const Outline = z
  .array(OutlineEntry)
  .min(1, "Add at least one slide.")
  .max(slidesMax, `A deck can have up to ${slidesMax} slides.`);
export type Outline = z.output<typeof Outline>;
