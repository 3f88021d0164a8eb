import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { isStaffOfTask } from "../policy.ts";
import { answersPerCallMax, BatchOutcome, runIdField, SeenAnswer, taskIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { decide, decisionRefusals, eachUnchanged, loadAnswers, seenProposal } from "./decide.ts";

/** Only levels and points are taken. A model's words could give away the notes, or another student's answer. */
export const acceptProposals = operation({
  name: "ai-grading.acceptProposals",
  summary:
    "Accepts a chat model's proposals as your grades. Skips answers that are flagged, changed or already graded.",
  kind: "command",
  assistantsMay: "give grades",
  input: z.strictObject({
    taskId: taskIdField,
    answers: z
      .array(z.strictObject({ ...SeenAnswer.shape, runId: runIdField }))
      .min(1)
      .max(answersPerCallMax)
      .meta({ description: "The proposals as you saw them." }),
  }),
  output: BatchOutcome,
  policy: isStaffOfTask,
  refusals: decisionRefusals,
  async handle(context) {
    const { task, entries } = await loadAnswers(context, context.input.answers);
    if (task.owner.handwriting !== undefined)
      throw new Refusal(
        "grade_by_hand",
        "Handwriting can be misread, so accept each proposal next to its picture.",
      );
    if (entries.some(({ state, proposal }) => state === "proposed" && proposal?.model === null))
      throw new Refusal(
        "grade_by_hand",
        "Without a chat model, proposals only compare wording. Read each answer, and accept them one by one.",
      );
    return eachUnchanged(context, entries, async (entry, { runId }) => {
      const origin = seenProposal(entry, runId);
      if (entry.state !== "proposed" || origin === null) return false;
      const levels = origin.grade.levels.map((level) => ({ ...level, note: "" }));
      await decide(context, task, {
        entry,
        grade: { points: origin.grade.points, levels, feedback: "" },
        origin,
      });
      return true;
    });
  },
});
