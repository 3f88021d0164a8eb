import { z } from "zod";
import { isStaffOfSlide, slideIdField } from "../policy.ts";
import { operation } from "../tables.ts";
import { SlideSummary, summaryOf } from "./slides.ts";

/** The lock also holds against a job that has already started. People can still edit the slide. */
export const lockSlide = operation({
  name: "slides.lockSlide",
  summary: "Locks a slide so that it isn't regenerated, or unlocks it.",
  kind: "command",
  input: z.strictObject({ slideId: slideIdField, isLocked: z.boolean() }),
  output: SlideSummary,
  policy: isStaffOfSlide,
  async handle({ input, found: { row }, tx }) {
    const changes = input.isLocked ? ({ locked: true, wish: null } as const) : ({ locked: false } as const);
    await tx.updateTable("slides").set(changes).where("id", "=", row.id).execute();
    return summaryOf({ ...row, ...changes });
  },
});
