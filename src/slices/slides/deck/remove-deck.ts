import { z } from "zod";
import type { Actor } from "#kernel/declare/actor.ts";
import type { Step } from "#kernel/declare/step.ts";
import { dropExports } from "../exports/exports.ts";
import { deckImages } from "../images/images.ts";
import { deckIdField, deckRows, isStaffOfDeck } from "../policy.ts";
import { slidesOf } from "../slides/slides.ts";
import { job, operation, type SlidesTables } from "../tables.ts";
import { replaceJob } from "./decks.ts";

/** A PDF that was added to the materials stays there. */
export const removeDeck = operation({
  name: "slides.removeDeck",
  summary: "Deletes a deck permanently.",
  kind: "command",
  input: z.strictObject({ deckId: deckIdField }),
  output: z.object({}),
  policy: isStaffOfDeck,
  async handle(context) {
    const { row } = context.found;
    await discardDeck(context, row);
    return {};
  },
});

/** Hides a deck, and starts the job that deletes it. */
export async function discardDeck(
  step: Step<SlidesTables> & { readonly actor: Actor },
  row: SlidesTables["slide_decks"],
): Promise<void> {
  await replaceJob(step, row, null);
  await deckRows.update(step, row, { removed_at: step.now });
  await step.enqueue(purgeJob, { deckId: row.id }, { courseId: row.course_id });
}

export const purgeJob = job({
  name: "slides.purgeDeck",
  title: "Delete a deck",
  inputSchema: z.object({ deckId: z.string() }),
  async run({ input, write }) {
    while (await write((step) => dropSomeOfDeck(step, input.deckId)));
    return {};
  },
  isAwaited: async (db, { deckId }) =>
    (await db.selectFrom("slide_decks").select("id").where("id", "=", deckId).executeTakeFirst()) !==
    undefined,
});

/** Deletes as much of a deck as fits into a step. Returns whether there is more. */
export async function dropSomeOfDeck(step: Step<SlidesTables>, deckId: string): Promise<boolean> {
  const some = slidesOf(step.tx, deckId).select("id").limit(100);
  const { numDeletedRows } = await step.tx
    .deleteFrom("slides")
    .where("id", "in", some)
    .executeTakeFirstOrThrow();
  if (numDeletedRows > 0n || (await deckImages.drop(step, { deck_id: deckId })) > 0) return true;
  await dropExports(step, deckId, { keep: 0 });
  await step.tx.deleteFrom("slide_decks").where("id", "=", deckId).execute();
  return false;
}
