import { z } from "zod";
import { isStaffOfSlide, slideIdField } from "../policy.ts";
import { operation } from "../tables.ts";
import { countSlides, positionField, shiftSlides } from "./slides.ts";

/** A position past the last slide means the end. */
export const moveSlide = operation({
  name: "slides.moveSlide",
  summary: "Moves a slide to another position in its deck.",
  kind: "command",
  input: z.strictObject({ slideId: slideIdField, position: positionField }),
  output: z.object({ position: z.int() }),
  policy: isStaffOfSlide,
  async handle({ input, found: { row }, tx }) {
    const position = Math.min(input.position, (await countSlides(tx, row.deck_id)) - 1);
    const [from, to] = [Math.min(position, row.position), Math.max(position, row.position)];
    await shiftSlides(tx, row.deck_id, { from, to, by: position < row.position ? 1 : -1 });
    await tx.updateTable("slides").set({ position }).where("id", "=", row.id).execute();
    return { position };
  },
});
