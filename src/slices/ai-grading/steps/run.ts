/** What the steps of the job share. */
import { z } from "zod";
import { ModelFailure } from "#engines/language-models/port.ts";
import type { AnyNodeRun } from "#kernel/declare/job.ts";
import { modelsForJob } from "#slices/language-models/api.ts";
import { answerSpace } from "../grader/answer-space.ts";
import { gradingTrial } from "../grader/model-trial.ts";
import type { Answer } from "../grader/task.ts";
import { StepName, type StepProblem } from "../schema.ts";
import type { Sorting, StoredTrial } from "../stored-values.ts";
import type { AiGradingTables, ProposalCopiesTable, ProposalReportsTable } from "../tables.ts";
import type { Entry } from "../task/entries.ts";
import type { Task } from "../task/task.ts";

export const StepInput = z.object({
  taskId: z.string(),
  courseId: z.string(),
  personId: z.string(),
  step: StepName,
  usesChatModel: z.boolean(),
});
export type StepInput = z.output<typeof StepInput>;

export type Chunk =
  | { copy: Omit<ProposalCopiesTable, "id" | "course_id" | "task_id" | "proposal" | "reasons"> }
  | { proposals: Pick<ProposalCopiesTable, "id" | "proposal" | "reasons">[] }
  | { report: Pick<ProposalReportsTable, "kind" | "content"> }
  | { sorting: Sorting };

export type Outcome = {
  problem?: StepProblem;
  isReplaced?: boolean;
  trial?: StoredTrial;
};

export type Run = AnyNodeRun<AiGradingTables, StepInput, Chunk>;

/** An answer as the grader takes it. The id is that of the copy. */
export interface Copy extends Answer {
  readonly entry: Entry;
}

type Authored = { readonly entry: Pick<Entry, "authorIds"> };

/** A task with all its answers read, and no names in any text. */
export interface Work extends Pick<Task, "grading" | "basis" | "bases" | "trials"> {
  readonly isHandwritten: boolean;
  readonly copies: readonly Copy[];
}

/** Ends a step for a reason that the instructor is told. What it has saved stays. */
export class StepStopped extends Error {
  override readonly name = "StepStopped";
  readonly problem: StepProblem;

  constructor(problem: StepProblem) {
    super(problem);
    this.problem = problem;
  }
}

/** Whether a step makes proposals. */
export const proposes = (step: StepName | null) => step === "calibrate" || step === "propose";

/** Flagged work goes to no model, not even as an example. */
export const cleanCopies = ({ copies }: Work) => copies.filter(({ entry }) => entry.isClean);

/** Embeds the answers on this node. */
export function spaceOf({ services, signal, progress }: Run, { grading }: Work, copies: readonly Copy[]) {
  const onProgress = (done: number) =>
    progress(done / copies.length, `Compared ${done} of ${copies.length} answers`);
  return answerSpace(services.embedder, grading, copies, { signal, onProgress });
}

/**
 * The chat model, if it has passed the test for grading, or that of `ability`. `allowed` filters the answers whose authors all allow it at that
 * moment. Answers must be sent through `chatAbout`, which asks again before each request.
 */
export async function chatFor(
  run: Run,
  {
    isHandwritten,
    ability = gradingTrial.trial.ability,
  }: Pick<Work, "isHandwritten"> & { readonly ability?: string },
) {
  const { personId, courseId } = run.input;
  const { chat, reason, refusing, quoting } = await modelsForJob(run, {
    personId,
    courseId,
    purpose: "grading",
    ability,
    quotesOthers: true,
    quotesPhotos: isHandwritten,
  });
  // A failed server is left alone for a while. The job's next attempts must outlast that.
  if (reason === "down" && run.attempt > 1) throw new ModelFailure("down");
  if (chat === null) throw new StepStopped(reason ?? "down");
  async function allowed<One extends Authored>(copies: readonly One[]): Promise<One[]> {
    const refused = await refusing();
    return copies.filter(({ entry }) => !entry.authorIds.some((id) => refused.has(id)));
  }
  const chatAbout = (copies: readonly Authored[]) =>
    quoting(copies.flatMap(({ entry }) => entry.authorIds)) ?? chat;
  return { chat, signal: run.signal, allowed, chatAbout };
}
