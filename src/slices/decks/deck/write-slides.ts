import { z } from "zod";
import { changedBy, versionField } from "#slices/courses/api.ts";
import type { Outline } from "../content/outline.ts";
import { deckIdField, deckRows, teachesDeck } from "../policy.ts";
import { newSlide } from "../slides/slides.ts";
import { operation } from "../tables.ts";
import { Deck, deckOf, replaceJob, requireStage, stageRefusals } from "./decks.ts";
import { slidesJob } from "./writing-jobs.ts";

/** Each entry becomes a slide that waits for the job. */
export const writeSlides = operation({
  name: "decks.writeSlides",
  summary: "Accepts a deck's outline, and writes its slides in the background.",
  kind: "command",
  input: z.strictObject({ deckId: deckIdField, version: versionField("the deck") }),
  output: Deck,
  policy: teachesDeck,
  refusals: { ...stageRefusals, stale_version: "conflict" },
  async handle(context) {
    const { input, found, actor, tx, enqueue } = context;
    const { row, courseId } = found;
    requireStage(row, "outline");
    await deckRows.requireVersion(tx, row, input.version);
    const outline: Outline = JSON.parse(row.outline ?? "[]");
    await tx
      .insertInto("deck_slides")
      .values(outline.map((entry, position) => newSlide(context, row, position, entry)))
      .execute();
    await replaceJob(
      context,
      row,
      await enqueue(slidesJob, { deckId: row.id, courseId, personId: changedBy(actor) }),
    );
    return deckOf(await deckRows.update(context, row, { outline: null, repairs: "[]" }));
  },
});
