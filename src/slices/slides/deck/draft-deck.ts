import { z } from "zod";
import { pathField } from "#contributions/subject.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import {
  citedPassages,
  passageIdsField,
  passageRefusals,
  requireOwnAddresses,
} from "#slices/assistants/api.ts";
import { changedBy, courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { passageIdOf } from "#slices/search/api.ts";
import { kindOf, Slide, SlideRepair } from "../content/slide.ts";
import { deckSubject } from "../contributions.ts";
import { editOf, newSlide } from "../slides/slides.ts";
import { type DeckRow, operation } from "../tables.ts";
import { deckTitleField } from "./decks.ts";

const DraftedSlide = z.strictObject({ slide: Slide, passageIds: passageIdsField.default([]) }).meta({
  id: "DraftedSlide",
  description: "Leave out `sources` and `figure`. Only a cover needs no passages.",
});

/** Code finds the source of each statement and marks those without one, as for a chat model's slides. */
export const draftDeck = operation({
  name: "slides.draftDeck",
  summary:
    "Drafts a slide deck from passages of the materials. Students can't see it until an instructor shares it.",
  kind: "command",
  forAssistants: true,
  input: z.strictObject({
    courseId: courseIdField,
    title: deckTitleField,
    slides: z.array(DraftedSlide).min(1).max(40),
  }),
  output: z.object({
    deckId: z.string(),
    path: pathField,
    warnings: z
      .array(SlideRepair.extend({ index: z.int() }).meta({ id: "DraftedSlideWarning" }))
      .meta({ description: "The instructor sees these with the slides." }),
  }),
  policy: isCourseStaff,
  refusals: passageRefusals,
  async prepare(context) {
    const { withSources } = await import("../writing/sources.ts");
    const { warningsAbout } = await import("../writing/write-slide.ts");
    const slides = [];
    for (const [at, { slide, passages }] of (
      await citedPassages(context, "slides", context.input.slides)
    ).entries()) {
      if (slide.figure !== undefined)
        throw invalidField(`slides.${at}.slide.figure`, "A draft can't have images.");
      if (slide.cover === undefined && passages.length === 0)
        throw invalidField(`slides.${at}.passageIds`, "Name the passages that this slide is based on.");
      const written = { ...slide, sources: [] };
      requireOwnAddresses(`slides.${at}.slide`, textsIn(written).join("\n"), passages);
      const sourced = await withSources(written, passages);
      slides.push({
        slide: sourced.slide,
        passages,
        repairs: warningsAbout(sourced.unsupported, { passages }),
      });
    }
    return slides;
  },
  async handle(context) {
    const { input, facts, actor, tx, now, newId } = context;
    const deck: DeckRow = {
      id: newId(),
      course_id: input.courseId,
      title: input.title,
      theme: "ocean",
      prompt: "",
      material_ids: [...new Set(facts.flatMap(({ passages }) => passages.map(({ sourceId }) => sourceId)))],
      outline: null,
      repairs: [],
      job_id: null,
      removed_at: null,
      version: 1,
      updated_by: changedBy(actor),
      updated_at: now,
    };
    await tx.insertInto("slide_decks").values(deck).execute();
    for (const [position, { slide, passages, repairs }] of facts.entries()) {
      const entry = {
        title: slide.title,
        kind: kindOf(slide),
        brief: "",
        passageIds: passages.map(passageIdOf),
      };
      const planned = newSlide(context, deck, position, entry);
      await tx
        .insertInto("slides")
        .values({ ...planned, ...editOf(planned, slide), repairs, version: planned.version + 1 })
        .execute();
    }
    return {
      deckId: deck.id,
      path: deckSubject.path({ courseId: input.courseId, id: deck.id }),
      warnings: facts.flatMap(({ repairs }, index) => repairs.map((repair) => ({ ...repair, index }))),
    };
  },
});

function textsIn(value: unknown): string[] {
  return typeof value === "string" ? [value] : Object.values(value ?? {}).flatMap(textsIn);
}
