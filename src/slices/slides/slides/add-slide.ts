import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { kindOf, Slide, slidesMax } from "../content/slide.ts";
import { requireStage, stageRefusals } from "../deck/decks.ts";
import { requireImage } from "../images/images.ts";
import { deckIdField, isStaffOfDeck, slideRows } from "../policy.ts";
import { operation } from "../tables.ts";
import {
  countSlides,
  editOf,
  newSlide,
  positionField,
  SlideSummary,
  shiftSlides,
  summaryOf,
} from "./slides.ts";

/** Without a position, it goes to the end. */
export const addSlide = operation({
  name: "slides.addSlide",
  summary: "Adds a slide to a deck.",
  kind: "command",
  input: z.strictObject({ deckId: deckIdField, slide: Slide, position: positionField.optional() }),
  output: SlideSummary,
  policy: isStaffOfDeck,
  refusals: { ...stageRefusals, too_many_slides: "failed_precondition" },
  async handle(context) {
    const { input, tx } = context;
    const deck = context.found.row;
    requireStage(deck, "slides");
    await requireImage(tx, deck.id, input.slide);
    const count = await countSlides(tx, deck.id);
    if (count >= slidesMax)
      throw new Refusal("too_many_slides", `A deck can have up to ${slidesMax} slides. Start another deck.`);
    const position = Math.min(input.position ?? count, count);
    await shiftSlides(tx, deck.id, { from: position, by: 1 });
    const row = newSlide(context, deck, position, {
      title: input.slide.title,
      kind: kindOf(input.slide),
      brief: "",
      passageIds: [],
    });
    await tx.insertInto("slides").values(row).execute();
    return summaryOf(await slideRows.update(context, row, editOf(row, input.slide)));
  },
});
