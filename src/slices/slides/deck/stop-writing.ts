import { z } from "zod";
import { deckIdField, isStaffOfDeck } from "../policy.ts";
import { operation } from "../tables.ts";
import { replaceJob } from "./decks.ts";

/** Slides that are already written stay. */
export const stopWriting = operation({
  name: "slides.stopWriting",
  summary: "Stops writing a deck's outline or slides.",
  kind: "command",
  input: z.strictObject({ deckId: deckIdField }),
  output: z.object({}),
  policy: isStaffOfDeck,
  async handle(context) {
    await replaceJob(context, context.found.row, null);
    await context.tx
      .updateTable("slides")
      .set({ wish: null })
      .where("deck_id", "=", context.found.row.id)
      .where("wish", "is not", null)
      .execute();
    return {};
  },
});
