/** A task as it is now: what its owner says about it, with the instructor's notes. */

import { createHash } from "node:crypto";
import type { Kysely } from "kysely";
import { canonicalJson } from "#base/json.ts";
import type { GradableTask, TaskAddress } from "#contributions/gradable.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { findJob, withdrawJob } from "#kernel/jobs/job-admin.ts";
import type { JobProgress } from "#kernel/jobs/progress.ts";
import { activityKind } from "#slices/activities/api.ts";
import { trialVerdict } from "../grader/agreement.ts";
import type { GradingTask } from "../grader/task.ts";
import type { Trial } from "../schema.ts";
import type { Sorting, StoredTrial } from "../stored-values.ts";
import type { AiGradingTables, ProposalTasksTable } from "../tables.ts";

export type Db = Kysely<AiGradingTables>;

export const unsorted: Sorting = { isDone: false, first: [], groups: [] };

export interface Task {
  readonly row: ProposalTasksTable;
  readonly owner: GradableTask;
  readonly grading: GradingTask;
  /** A hash of `grading`, which new proposals and trials keep. */
  readonly basis: string;
  /**
   * The hashes that are still valid. Proposals and trials with any other are outdated. Graders add deductions as they go, so the
   * hashes for shorter lists of deductions count too.
   */
  readonly bases: readonly string[];
  readonly sorting: Sorting;
  readonly trials: readonly StoredTrial[];
}

/** The task from the slice that has it, or null. */
export async function findOwner(
  db: Db,
  slices: Contributors,
  address: TaskAddress,
): Promise<GradableTask | null> {
  for (const { gradableTask } of activityKind.of(slices)) {
    const task = await gradableTask?.(db, address);
    if (task) return task;
  }
  return null;
}

/** The same, but it refuses if no slice has it. */
export async function ownerOf(db: Db, slices: Contributors, address: TaskAddress): Promise<GradableTask> {
  const owner = await findOwner(db, slices, address);
  if (owner === null) throw refusalOfDecision(denyNotFound("assignment or question"));
  return owner;
}

export function taskRow(db: Db, id: string): Promise<ProposalTasksTable> {
  return db.selectFrom("ai_grading_tasks").selectAll().where("id", "=", id).executeTakeFirstOrThrow();
}

export async function changeTask(tx: Db, id: string, changes: Partial<ProposalTasksTable>): Promise<void> {
  await tx.updateTable("ai_grading_tasks").set(changes).where("id", "=", id).execute();
}

/** Refuses if the assignment or question is gone. */
export async function loadTask(db: Db, slices: Contributors, row: ProposalTasksTable): Promise<Task> {
  const owner = await ownerOf(db, slices, {
    courseId: row.course_id,
    workId: row.work_id,
    partId: row.part_id,
  });
  const { question, criteria, pointsMax } = owner;
  const base = {
    question,
    criteria,
    pointsMax,
    notes: `${owner.notes}\n${row.notes}`.trim(),
    reference: row.reference || owner.reference,
  };
  const all = owner.handwriting?.deductions ?? [];
  const earlier = all.map((_, at) => ({ ...base, deductions: all.slice(0, at + 1) }));
  const grading = earlier.pop() ?? base;
  const basis = basisOf(grading);
  return {
    row,
    owner,
    grading,
    basis,
    bases: [...earlier.map(basisOf), basis],
    sorting: row.sorting,
    trials: row.trials,
  };
}

const basisOf = (grading: GradingTask) =>
  createHash("sha256").update(canonicalJson(grading)).digest("base64url");

/** The latest trial, if it measured something with today's rubric and notes. */
export function currentTrial({
  trials: [latest],
  bases,
}: Pick<Task, "trials" | "bases">): StoredTrial | null {
  return latest !== undefined && bases.includes(latest.basis) && latest.count > 0 ? latest : null;
}

/** Whether this model's latest trial with today's rubric and notes passed. Without that, it proposes nothing. */
export function hasPassed(
  { trials, bases, grading }: Pick<Task, "trials" | "bases" | "grading">,
  model: string | null,
): boolean {
  const latest = trials.find(
    (trial) => trial.model === model && bases.includes(trial.basis) && trial.count > 0,
  );
  return latest !== undefined && trialVerdict(latest, grading.pointsMax) === "passed";
}

/** A trial as the API shows it. */
export function trialReport({ grading }: Task, { basis: _, ...trial }: StoredTrial): Trial {
  return {
    ...trial,
    matched: Math.round((trial.exact ?? 0) * trial.count),
    verdict: trialVerdict(trial, grading.pointsMax),
  };
}

/** The job of the latest step, until it ends. */
export async function activeJob(db: Db, row: ProposalTasksTable): Promise<JobProgress | null> {
  const job = row.job_id === null ? null : await findJob(db, row.job_id);
  if (job?.state !== "waiting" && job?.state !== "running") return null;
  return { id: job.id, state: job.state, fraction: job.fraction, sentence: job.sentence };
}

/** Cancels the running step, if there is one. The task remembers that it didn't finish. */
export async function cancelActiveStep(tx: Db, row: ProposalTasksTable, now: number): Promise<void> {
  const job = await activeJob(tx, row);
  if (job === null) return;
  await withdrawJob(tx, job.id, now);
  await changeTask(tx, row.id, { problem: "canceled" });
}

const byHand = {
  two_graders: "Two people grade this separately, so there are no proposals.",
  variants: "Students got different variants of this question, so there are no proposals.",
};

/** Refuses work that can only be graded on its own page. */
export function requireProposable({ owner: { byHandBecause } }: Task): void {
  if (byHandBecause !== null) throw new Refusal("grade_by_hand", byHand[byHandBecause]);
}
