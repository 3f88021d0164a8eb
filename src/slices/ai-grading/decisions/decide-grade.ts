import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { feedbackField, pointsField } from "#slices/assignments/api.ts";
import { ChosenLevelInput, criteriaMax, deductionIdsField } from "#slices/grading/api.ts";
import { isStaffOfTask } from "../policy.ts";
import { AnswerLine, runIdField, SeenAnswer, taskIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { lineOf, loadEntries, requireEntry } from "../task/entries.ts";
import { decide, decisionRefusals, loadAnswers, seenProposal } from "./decide.ts";

/** The only way to accept a flagged proposal. */
export const decideGrade = operation({
  name: "ai-grading.decideGrade",
  summary: "Grades one answer: as proposed, with changes, or without a proposal.",
  kind: "command",
  assistantsMay: "give grades",
  input: z.strictObject({
    taskId: taskIdField,
    ...SeenAnswer.shape,
    runId: runIdField.optional(),
    points: pointsField.optional(),
    levels: z
      .array(ChosenLevelInput)
      .max(criteriaMax)
      .default([])
      .meta({ description: "A level for each criterion, if there is a rubric." }),
    feedback: feedbackField.default(""),
    deductionIds: deductionIdsField.meta({
      description: "Only on paper: deductions to take off the points or levels.",
    }),
  }),
  output: AnswerLine,
  policy: isStaffOfTask,
  refusals: { ...decisionRefusals, proposal_outdated: "conflict" },
  async handle(context) {
    const { answerId, version, runId, points, levels, feedback, deductionIds } = context.input;
    const { task, entries } = await loadAnswers(context, [context.input]);
    const entry = requireEntry(entries, answerId);
    const hasRubric = task.owner.criteria.length > 0;
    if (hasRubric && (levels.length === 0 || points !== undefined))
      throw invalidField("levels", "Select a level for each criterion. The levels decide the points.");
    if (!hasRubric && points === undefined) throw invalidField("points", "Enter the points.");
    if (deductionIds.length > 0 && task.owner.handwriting === undefined)
      throw invalidField("deductionIds", "Open the original to apply deductions.");
    const details = deductionIds.length > 0 ? { startPoints: points ?? 0, deductionIds } : undefined;
    const origin = seenProposal(entry, runId);
    if (runId !== undefined && origin === null)
      throw new Refusal("proposal_outdated", "This proposal is out of date. Look at the answer again.");
    await decide(context, task, {
      entry: { ...entry, version },
      grade: { points: points ?? 0, levels, feedback, details },
      origin,
    });
    return lineOf(requireEntry(await loadEntries(context.tx, task, [answerId]), answerId));
  },
});
