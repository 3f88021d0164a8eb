import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { isStaffOfTask } from "../policy.ts";
import { answersPerCallMax, BatchOutcome, SeenAnswer, taskIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { groupOf, requireEntry } from "../task/entries.ts";
import { decide, decisionRefusals, eachUnchanged, loadAnswers } from "./decide.ts";

/** Each answer gets its own late deduction. */
export const gradeGroup = operation({
  name: "ai-grading.gradeGroup",
  summary: "Gives the grade and feedback of one answer to ungraded answers that say the same.",
  kind: "command",
  assistantsMay: "give grades",
  input: z.strictObject({
    taskId: taskIdField,
    ...SeenAnswer.shape,
    answers: z
      .array(SeenAnswer)
      .min(1)
      .max(answersPerCallMax)
      .meta({ description: "Answers from its group." }),
  }),
  output: BatchOutcome,
  policy: isStaffOfTask,
  refusals: decisionRefusals,
  async handle(context) {
    const { input } = context;
    const { task, entries } = await loadAnswers(context, [input, ...input.answers]);
    const graded = requireEntry(entries, input.answerId);
    const { grade } = graded;
    if (grade === null || graded.version !== input.version)
      throw new Refusal("stale_version", "This answer has no grade, or it has changed. Look at it again.");
    return eachUnchanged(context, groupOf(task, graded, entries), async (entry) => {
      await decide(context, task, { entry, grade, origin: { source: "group", model: null, grade } });
      return true;
    });
  },
});
