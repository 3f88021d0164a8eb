import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { changedBy, courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { materialIdsField, openMaterials } from "#slices/materials/api.ts";
import { Outline } from "../content/outline.ts";
import { plainText, slidesMax } from "../content/slide.ts";
import { ThemeName } from "../content/themes.ts";
import { type DeckRow, operation } from "../tables.ts";
import { Deck, deckOf, deckTitleField } from "./decks.ts";
import { outlineJob } from "./writing-jobs.ts";

/** A given outline is used as it is. Otherwise, a job writes one. With only a title, the deck has a title slide. */
export const createDeck = operation({
  name: "slides.createDeck",
  summary: "Starts a slide deck from materials, an outline or a prompt.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    title: deckTitleField,
    materialIds: materialIdsField.default([]),
    prompt: plainText(2_000).default("").meta({ description: "The topic, or wishes for the slides." }),
    outline: plainText(100_000)
      .default("")
      .meta({ description: "A title for each slide, with its points under it." }),
    slideCount: z
      .int()
      .min(2)
      .max(slidesMax)
      .default(12)
      .meta({ description: "About how many slides to plan." }),
    theme: ThemeName.default("ocean"),
  }),
  output: Deck,
  policy: isCourseStaff,
  async prepare({ input }) {
    const { readOutline } = await import("../writing/read-outline.ts");
    const read = Outline.safeParse(
      input.outline === "" ? [{ title: input.title, kind: "cover" }] : readOutline(input.outline),
    );
    if (!read.success) throw invalidField("outline", read.error.issues[0]?.message ?? "Check the outline.");
    return read.data;
  },
  async handle({ input, facts: outline, actor, tx, now, newId, enqueue }) {
    const { courseId, materialIds, slideCount } = input;
    const materials = await openMaterials(tx, actor, { materialIds, now });
    if (materialIds.some((id) => materials.get(id)?.courseId !== courseId))
      throw invalidField("materialIds", "One of these materials isn't in this course.");
    const [deckId, personId] = [newId(), changedBy(actor)];
    const needsPlan = input.outline === "" && (materialIds.length > 0 || input.prompt !== "");
    const row: DeckRow = {
      id: deckId,
      course_id: courseId,
      title: input.title,
      theme: input.theme,
      prompt: input.prompt,
      material_ids: materialIds,
      outline,
      repairs: [],
      job_id: needsPlan ? await enqueue(outlineJob, { deckId, courseId, personId, slideCount }) : null,
      removed_at: null,
      version: 1,
      updated_by: personId,
      updated_at: now,
    };
    await tx.insertInto("slide_decks").values(row).execute();
    return deckOf(row);
  },
});
