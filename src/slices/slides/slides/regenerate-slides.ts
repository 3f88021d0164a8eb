import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { changedBy } from "#slices/courses/api.ts";
import { plainText, slidesMax } from "../content/slide.ts";
import { replaceJob } from "../deck/decks.ts";
import { slidesJob } from "../deck/writing-jobs.ts";
import { deckIdField, isStaffOfDeck, slideIdField } from "../policy.ts";
import { operation } from "../tables.ts";

/** The new job also writes the slides that were waiting for the one before. */
export const regenerateSlides = operation({
  name: "slides.regenerateSlides",
  summary: "Writes slides again in the background, except locked ones.",
  kind: "command",
  input: z.strictObject({
    deckId: deckIdField,
    slideIds: z.array(slideIdField).min(1).max(slidesMax),
    wish: plainText(500).default("").meta({ description: "What should be different. Needs a chat model." }),
  }),
  output: z.object({ count: z.int().meta({ description: "How many of them will be written." }) }),
  policy: isStaffOfDeck,
  refusals: { slides_locked: "failed_precondition" },
  async handle(context) {
    const { input, actor, tx, enqueue } = context;
    const { row, courseId } = context.found;
    const { numUpdatedRows } = await tx
      .updateTable("slides")
      .set({ wish: input.wish })
      .where("deck_id", "=", row.id)
      .where("id", "in", input.slideIds)
      .where("locked", "=", false)
      .executeTakeFirstOrThrow();
    if (numUpdatedRows === 0n)
      throw new Refusal("slides_locked", "These slides are locked, or aren't in this deck.");
    await replaceJob(
      context,
      row,
      await enqueue(slidesJob, { deckId: row.id, courseId, personId: changedBy(actor) }),
    );
    return { count: Number(numUpdatedRows) };
  },
});
