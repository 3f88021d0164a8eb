import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { changedBy, versionField } from "#slices/courses/api.ts";
import { imagesOf } from "../images/images.ts";
import { deckIdField, deckRows, isStaffOfDeck } from "../policy.ts";
import { newSlide } from "../slides/slides.ts";
import { operation } from "../tables.ts";
import { Deck, deckOf, replaceJob, requireStage, stageRefusals } from "./decks.ts";
import { slidesJob } from "./writing-jobs.ts";

/** Each entry becomes a slide that waits for the job, except a material's figure that wasn't copied to the deck. */
export const writeSlides = operation({
  name: "slides.writeSlides",
  summary: "Accepts a deck's outline, and writes its slides in the background.",
  kind: "command",
  input: z.strictObject({ deckId: deckIdField, version: versionField("the deck") }),
  output: Deck,
  policy: isStaffOfDeck,
  refusals: { ...stageRefusals, stale_version: "conflict" },
  async handle(context) {
    const { input, found, actor, tx, enqueue } = context;
    const { row, courseId } = found;
    requireStage(row, "outline");
    await deckRows.requireVersion(tx, row, input.version);
    const images = await imagesOf(tx, row.id);
    const outline = (row.outline ?? []).flatMap(({ figure, ...entry }) => {
      if (figure === undefined || entry.kind !== "figure") return entry;
      return images.has(figure.imageId) ? { ...entry, figure } : [];
    });
    if (outline.length === 0) throw invalidField("outline", "Add at least one slide.");
    await tx
      .insertInto("slides")
      .values(outline.map((entry, position) => newSlide(context, row, position, entry)))
      .execute();
    await replaceJob(
      context,
      row,
      await enqueue(slidesJob, { deckId: row.id, courseId, personId: changedBy(actor) }),
    );
    return deckOf(await deckRows.update(context, row, { outline: null, repairs: [] }));
  },
});
