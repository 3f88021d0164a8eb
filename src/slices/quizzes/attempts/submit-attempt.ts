import { z } from "zod";
import { operation } from "../tables.ts";
import { finishAttempt, gradesOfFinishing } from "./finish.ts";
import { heldRefusals, loadAttemptState, refusalIn } from "./holder.ts";
import { ownsAttempt } from "./policy.ts";
import { heldFields } from "./schema.ts";

/** Ends an attempt with the answers that are saved. Submitting again changes nothing. */
export const submitAttempt = operation({
  name: "quizzes.submitAttempt",
  summary: "Submits your attempt with its saved answers.",
  kind: "command",
  priority: "high",
  queue: "attempts",
  input: z.strictObject(heldFields),
  output: z.object({ submittedAt: z.int().meta({ description: "Milliseconds UTC." }) }),
  policy: ownsAttempt,
  refusals: { attempt_elsewhere: heldRefusals.attempt_elsewhere },
  announcesGrades: ({ found: { row, parent }, ...school }) =>
    gradesOfFinishing(school, parent, row.student_id),
  async handle(context) {
    const { state, rules } = await loadAttemptState(context.tx, context);
    if (state === "elsewhere") throw refusalIn(state);
    return { submittedAt: await finishAttempt(context, context.found.row, rules) };
  },
});
