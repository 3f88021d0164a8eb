import { z } from "zod";
import { encodeCursor, offsetOf, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { Slide, SlideRepair } from "../content/slide.ts";
import { themes } from "../content/themes.ts";
import { imagesOf } from "../images/images.ts";
import { Drawing } from "../layout/drawing.ts";
import { deckIdField, isStaffOfDeck, slideIdField } from "../policy.ts";
import { operation } from "../tables.ts";
import { slidesOf } from "./slides.ts";

const DrawnSlide = z.object({
  slideId: z.string(),
  version: z.int(),
  slide: Slide,
  previous: Slide.nullable().meta({ description: "What it said before its last change." }),
  pages: z.array(Drawing),
  repairs: z.array(SlideRepair).meta({ description: "What was done to make it fit." }),
  missing: z.array(z.string()).meta({ description: "The characters that a PDF can't show." }),
});

/** It's a heavy read, so that fonts are loaded and text is measured in another process. */
export const drawSlides = operation({
  name: "slides.drawSlides",
  summary: "Lists the written slides of a deck, with what they say and how they look.",
  kind: "read",
  cost: "heavy",
  input: z.strictObject({
    deckId: deckIdField,
    slideIds: z
      .array(slideIdField)
      .max(25)
      .default([])
      .meta({ description: "Only these slides. Default: all." }),
    ...pageFields,
  }),
  output: pageOf(DrawnSlide),
  policy: isStaffOfDeck,
  async handle({ input, found: { row: deck }, db }) {
    const from = offsetOf(input);
    const rows = await slidesOf(db, deck.id)
      .selectAll()
      .$if(input.slideIds.length > 0, (all) => all.where("id", "in", input.slideIds))
      .offset(from)
      .limit(input.limit + 1)
      .execute();
    const images = await imagesOf(db, deck.id);
    const [{ layOut }, { draw }] = await Promise.all([
      import("../layout/lay-out.ts"),
      import("../layout/draw.ts"),
    ]);
    const items = rows.slice(0, input.limit).flatMap(({ id, version, content: slide, previous }) => {
      if (slide === null) return [];
      const { pages, repairs, missing } = layOut(slide, images);
      return {
        slideId: id,
        version,
        slide,
        previous,
        pages: pages.map((page) => draw(page, themes[deck.theme])),
        repairs,
        missing,
      };
    });
    return { items, nextCursor: rows.length > input.limit ? encodeCursor([from + input.limit]) : null };
  },
});
