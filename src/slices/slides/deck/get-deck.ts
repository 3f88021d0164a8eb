import { z } from "zod";
import { jobAbout, jobField } from "#kernel/jobs/progress.ts";
import { OutlineEntry } from "../content/outline.ts";
import { SlideRepair } from "../content/slide.ts";
import { deckIdField, isStaffOfDeck } from "../policy.ts";
import { SlideSummary, slidesOf, summaryColumns, summaryOf } from "../slides/slides.ts";
import { operation } from "../tables.ts";
import { Deck, deckOf } from "./decks.ts";
import { outlineJob, slidesJob } from "./writing-jobs.ts";

/** Light enough to repeat after each slide that is written. `drawSlides` has what the slides say. */
export const getDeck = operation({
  name: "slides.getDeck",
  summary: "Gets a deck with its outline or its list of slides, and how far the writing is.",
  kind: "read",
  input: z.strictObject({ deckId: deckIdField }),
  output: z.object({
    deck: Deck,
    outline: z.array(OutlineEntry).meta({ description: "Empty once the deck has slides." }),
    repairs: z.array(SlideRepair).meta({ description: "What was repaired in the outline." }),
    slides: z.array(SlideSummary),
    job: jobField,
  }),
  policy: isStaffOfDeck,
  handle: async ({ found: { row }, db }) => ({
    deck: deckOf(row),
    outline: row.outline ?? [],
    repairs: row.repairs,
    slides: (await slidesOf(db, row.id).select(summaryColumns).execute()).map(summaryOf),
    job: row.job_id === null ? null : await jobAbout(db, [outlineJob, slidesJob], row.id),
  }),
});
