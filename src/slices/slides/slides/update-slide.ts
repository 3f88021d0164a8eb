import { z } from "zod";
import { versionField } from "#slices/courses/api.ts";
import { Slide } from "../content/slide.ts";
import { requireImage } from "../images/images.ts";
import { isStaffOfSlide, slideIdField, slideRows } from "../policy.ts";
import { operation } from "../tables.ts";
import { editOf, SlideSummary, summaryOf } from "./slides.ts";

/** If the slide is being written at the same time, the person's text stays. */
export const updateSlide = operation({
  name: "slides.updateSlide",
  summary: "Replaces what a slide says.",
  kind: "command",
  input: z.strictObject({ slideId: slideIdField, version: versionField("the slide"), slide: Slide }),
  output: SlideSummary,
  policy: isStaffOfSlide,
  refusals: { stale_version: "conflict" },
  async handle({ input, found: { row }, actor, tx, now }) {
    await slideRows.requireVersion(tx, row, input.version);
    await requireImage(tx, row.deck_id, input.slide);
    return summaryOf(await slideRows.update({ tx, actor, now }, row, editOf(row, input.slide)));
  },
});
