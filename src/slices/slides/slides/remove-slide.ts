import { z } from "zod";
import { isStaffOfSlide, slideIdField } from "../policy.ts";
import { operation } from "../tables.ts";
import { shiftSlides } from "./slides.ts";

/** The slides after it move up. */
export const removeSlide = operation({
  name: "slides.removeSlide",
  summary: "Deletes a slide.",
  kind: "command",
  input: z.strictObject({ slideId: slideIdField }),
  output: z.object({}),
  policy: isStaffOfSlide,
  async handle({ found: { row }, tx }) {
    await tx.deleteFrom("slides").where("id", "=", row.id).execute();
    await shiftSlides(tx, row.deck_id, { from: row.position, by: -1 });
    return {};
  },
});
