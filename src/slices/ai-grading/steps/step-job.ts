/** The job that does one step of a task. It writes proposals and reports, and never a grade. */
import { ModelFailure } from "#engines/language-models/port.ts";
import { jobFor, lanes } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import { personById } from "#slices/identity/api.ts";
import { longStepFinished, stepStopped } from "../events.ts";
import { reportMistakes, reportSimilarity } from "../findings/reports.ts";
import type { StepName } from "../schema.ts";
import type { AiGradingTables } from "../tables.ts";
import { changeTask, taskRow } from "../task/task.ts";
import { calibrate, proposeRest, sortAnswers } from "./propose.ts";
import { readAnswers } from "./read-answers.ts";
import { type Chunk, type Outcome, type Run, StepInput, StepStopped, type Work } from "./run.ts";

const attemptsMax = 4;
const trialsKept = 10;
/** People watch shorter steps, so a notification would only be noise. */
const longMs = 10_000;

const steps: Readonly<Record<StepName, (run: Run, work: Work) => Promise<Outcome>>> = {
  prepare: sortAnswers,
  calibrate,
  propose: proposeRest,
  mistakes: reportMistakes,
  similarity: reportSimilarity,
};

export const stepJob = jobFor<AiGradingTables>()<StepInput, Outcome, Chunk>({
  name: "ai-grading.runStep",
  title: "Grade with AI",
  lane: lanes.inference,
  where: "anyNode",
  inputSchema: StepInput,
  attemptsMax,

  async run(run: Run) {
    // An admin can run an old job again, but then no one could follow or cancel it.
    if ((await run.read((db) => taskRow(db, run.input.taskId))).job_id !== run.jobId)
      return { isReplaced: true };
    try {
      return await steps[run.input.step](run, await readAnswers(run));
    } catch (error) {
      if (error instanceof StepStopped) return { problem: error.problem };
      if (!(error instanceof ModelFailure)) throw error;
      if (error.kind === "not_allowed") return { problem: "limit_reached" };
      if (run.attempt < attemptsMax) throw error;
      return { problem: "down" };
    }
  },

  async save({ tx, now, newId, input: { taskId, courseId }, chunk }) {
    if ("sorting" in chunk) return changeTask(tx, taskId, { sorting: chunk.sorting });
    if ("report" in chunk) {
      const { report } = chunk;
      await tx
        .insertInto("ai_grading_reports")
        .values({ ...report, id: newId(), task_id: taskId, course_id: courseId, made_at: now })
        .onConflict((conflict) =>
          conflict.columns(["task_id", "kind"]).doUpdateSet({ ...report, made_at: now }),
        )
        .execute();
      return;
    }
    if ("proposals" in chunk) {
      for (const { id, ...columns } of chunk.proposals)
        await tx.updateTable("ai_grading_copies").set(columns).where("id", "=", id).execute();
      return;
    }
    // The student may have been erased while their files were read.
    if ((await personById(tx, chunk.copy.student_id)) === null) return;
    await tx
      .deleteFrom("ai_grading_copies")
      .where("task_id", "=", taskId)
      .where("answer_id", "=", chunk.copy.answer_id)
      .execute();
    await tx
      .insertInto("ai_grading_copies")
      .values({ ...chunk.copy, id: newId(), task_id: taskId, course_id: courseId })
      .execute();
  },

  finish: (step) => endStep(step, step.result),
  fail: (step) => endStep(step, { problem: step.isCanceled ? "canceled" : "failed" }),
});

async function endStep(
  { tx, now, emit, input }: Step<AiGradingTables> & { readonly input: StepInput },
  { problem, trial, isReplaced }: Outcome,
): Promise<void> {
  const { taskId, courseId, personId } = input;
  const row = await tx.selectFrom("ai_grading_tasks").selectAll().where("id", "=", taskId).executeTakeFirst();
  if (row === undefined || isReplaced) return;
  const trials = trial ? [trial, ...row.trials].slice(0, trialsKept) : row.trials;
  await changeTask(tx, taskId, { trials, problem: problem ?? null });
  if (problem !== undefined) emit(stepStopped, { taskId, courseId, personId });
  else if (now - (row.started_at ?? now) >= longMs) emit(longStepFinished, { taskId, courseId, personId });
}
