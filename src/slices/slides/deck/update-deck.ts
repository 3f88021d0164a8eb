import { z } from "zod";
import { versionField } from "#slices/courses/api.ts";
import { Outline } from "../content/outline.ts";
import { ThemeName } from "../content/themes.ts";
import { deckIdField, deckRows, isStaffOfDeck } from "../policy.ts";
import { operation } from "../tables.ts";
import { Deck, deckOf, deckTitleField, replaceJob, requireStage, stageRefusals } from "./decks.ts";

/** An outline from a person stops the job that is writing one. */
export const updateDeck = operation({
  name: "slides.updateDeck",
  summary: "Changes the title, theme or outline of a deck.",
  kind: "command",
  input: z.strictObject({
    deckId: deckIdField,
    version: versionField("the deck"),
    title: deckTitleField.optional(),
    theme: ThemeName.optional(),
    outline: Outline.optional(),
  }),
  output: Deck,
  policy: isStaffOfDeck,
  refusals: { ...stageRefusals, stale_version: "conflict" },
  async handle(context) {
    const { row } = context.found;
    const { version, title = row.title, theme = row.theme, outline } = context.input;
    await deckRows.requireVersion(context.tx, row, version);
    if (outline !== undefined) {
      requireStage(row, "outline");
      await replaceJob(context, row, null);
    }
    return deckOf(
      await deckRows.update(context, row, {
        title,
        theme,
        outline: outline ? outline : row.outline,
      }),
    );
  },
});
