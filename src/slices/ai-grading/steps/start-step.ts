import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { changedBy } from "#slices/courses/api.ts";
import { answersMax, gradesNeeded } from "../grader/task.ts";
import { isStaffOfTask } from "../policy.ts";
import { StepName, taskIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { loadEntries } from "../task/entries.ts";
import {
  activeJob,
  changeTask,
  currentTrial,
  hasPassed,
  loadTask,
  requireProposable,
  trialReport,
} from "../task/task.ts";
import { proposes } from "./run.ts";
import { stepJob } from "./step-job.ts";

/** Each step first reads new answers, but only `prepare` reads handwriting. The job checks grades and trial again when its turn comes. */
export const startStep = operation({
  name: "ai-grading.startStep",
  summary:
    "Starts a step in the background: prepare the answers, check agreement, propose grades, or make a report.",
  kind: "command",
  input: z.strictObject({
    taskId: taskIdField,
    step: StepName,
    usesChatModel: z.boolean().default(false).meta({
      description: "For `calibrate` and `mistakes`. `propose` works like the latest trial.",
    }),
  }),
  output: z.object({ jobId: z.string() }),
  policy: isStaffOfTask,
  refusals: {
    step_running: "conflict",
    too_many_answers: "failed_precondition",
    too_few_grades: "failed_precondition",
    not_calibrated: "failed_precondition",
    agreement_too_low: "failed_precondition",
    grade_by_hand: "failed_precondition",
    papers_unmatched: "failed_precondition",
  },
  prepare: ({ input: { step, usesChatModel }, found: { row }, read, services }) =>
    read(async (db) => {
      const task = await loadTask(db, services.slices, row);
      const entries = await loadEntries(db, task);
      if (entries.length > answersMax)
        throw new Refusal("too_many_answers", `Grading with AI works for up to ${answersMax} answers.`);
      const { handwriting } = task.owner;
      if (handwriting !== undefined && handwriting.unmatched > 0)
        throw new Refusal("papers_unmatched", "Match all papers with their students first.");
      if (!proposes(step)) return { usesChatModel };
      requireProposable(task);
      const examples = entries.filter(({ isExample }) => isExample).length;
      if (examples < gradesNeeded)
        throw new Refusal(
          "too_few_grades",
          `Prepare the answers and grade ${gradesNeeded} yourself first. You have ${examples}.`,
        );
      // Handwritten answers always need the chat model, because comparing their wording can't tell which deductions apply.
      if (step === "calibrate") return { usesChatModel: usesChatModel || handwriting !== undefined };
      const trial = currentTrial(task);
      if (trial === null) throw new Refusal("not_calibrated", "Check the agreement with your grades first.");
      if (!hasPassed(task, trial.model))
        throw new Refusal(
          "agreement_too_low",
          `AI matched your grade on ${trialReport(task, trial).matched} of ${trial.tried} answers, and the check didn't pass. Grade a few more, then check again.`,
        );
      return { usesChatModel: trial.model !== null };
    }),
  async handle({ input, facts, found: { row, courseId }, tx, actor, now, enqueue }) {
    if ((await activeJob(tx, row)) !== null)
      throw new Refusal("step_running", "Another step is still running. Wait for it, or cancel it.");
    const jobId = await enqueue(stepJob, { ...input, ...facts, courseId, personId: changedBy(actor) });
    await changeTask(tx, row.id, { step: input.step, job_id: jobId, started_at: now, problem: null });
    return { jobId };
  },
});
