/** A student's attempts at a problem: which one they are in, when a missed problem comes back, and what they may see. */

import type { Kysely } from "kysely";
import type { Time } from "#base/time.ts";
import { hasCome } from "#base/time.ts";
import { dayMs, hourMs } from "#base/time-units.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { problemPartFinished } from "../events.ts";
import type { ProblemState } from "../schema.ts";
import type { Part, PartWork } from "../stored-values.ts";
import type { ProblemAttemptsTable, ProblemsTables } from "../tables.ts";

/** After a shorter break, they still remember the solution. */
const breakMsMin = 4 * hourMs;

export type Attempt = ProblemAttemptsTable;
export type AttemptKey = Pick<Attempt, "course_id" | "person_id" | "problem_id">;

export function latestAttempt(db: Kysely<ProblemsTables>, key: AttemptKey): Promise<Attempt | undefined> {
  return db
    .selectFrom("problem_attempts")
    .selectAll()
    .where((row) => row.and(key))
    .orderBy("number", "desc")
    .limit(1)
    .executeTakeFirst();
}

/** When it comes back, in milliseconds UTC: the worse it went, the sooner. Null if it's unfinished or was solved. */
export function dueAtOf({ finished_at, parts }: Attempt): number | null {
  const worst = Math.min(...parts.map(({ credit }) => credit ?? 0));
  // A little early, so that last night's problem is there this evening.
  return finished_at === null || worst === 1
    ? null
    : finished_at + (worst === 0 ? 1 : 2) * dayMs - breakMsMin;
}

function isDue(attempt: Attempt, now: Time): boolean {
  const dueAt = dueAtOf(attempt);
  return dueAt !== null && hasCome(dueAt, now);
}

/** `partCount` is the problem's number of parts today, because an instructor can add one after a student has solved it. */
export function stateOf(attempt: Attempt | undefined, partCount: number, now: Time): ProblemState {
  if (attempt === undefined) return "new";
  if (isDue(attempt, now)) return "due";
  if (attempt.finished_at === null || attempt.parts.length < partCount) return "started";
  return dueAtOf(attempt) === null ? "solved" : "missed";
}

/** The empty attempt that follows `latest`. */
export function nextAttempt(key: AttemptKey, latest: Attempt | undefined, now: number): Attempt {
  const isEvidence = latest === undefined || now - latest.updated_at >= breakMsMin;
  return {
    ...key,
    number: (latest?.number ?? 0) + 1,
    is_evidence: isEvidence,
    parts: [],
    updated_at: now,
    finished_at: null,
  };
}

/** Their work on the problem as it's shown now. One that is due begins empty. */
export function shownWork(latest: Attempt | undefined, now: Time): readonly PartWork[] {
  return latest === undefined || isDue(latest, now) ? [] : latest.parts;
}

const untouched = {
  answers: [],
  isStuck: false,
  hasTried: false,
  hasHint: false,
  hasCoaching: false,
  stepsShown: 0,
  credit: null,
  isSelfRated: false,
  wrongStep: 0,
  finishedAt: null,
};

export function workOn(parts: readonly PartWork[], partId: number): PartWork {
  return parts.find((work) => work.partId === partId) ?? { ...untouched, partId };
}

/** The final answer is the last step of a solution. */
export const stepCountOf = ({ steps, answer }: Part): number => steps.length + Number(answer !== "");

/** Stores a change to one part, in the attempt that the student is in. */
export async function changePart(
  { tx, now, emit }: Step<ProblemsTables>,
  {
    key,
    parts,
    partId,
  }: { readonly key: AttemptKey; readonly parts: readonly Part[]; readonly partId: number },
  change: (work: PartWork, part: Part) => Partial<PartWork>,
): Promise<PartWork> {
  const part = parts.find((each) => each.partId === partId);
  if (part === undefined)
    throw new Refusal("not_found", "Your instructor has changed this problem. Reload the page.");
  const latest = await latestAttempt(tx, key);
  const attempt = latest === undefined || isDue(latest, now) ? nextAttempt(key, latest, now) : latest;
  const before = workOn(attempt.parts, partId);
  const after = { ...before, ...change(before, part) };
  if (before.credit === null && after.credit !== null) {
    after.finishedAt = now;
    emit(problemPartFinished, {
      courseId: key.course_id,
      studentId: key.person_id,
      problemId: key.problem_id,
    });
  }
  const all = [...attempt.parts.filter((work) => work.partId !== partId), after];
  const isFinished = parts.every((each) => workOn(all, each.partId).credit !== null);
  await saveAttempt(tx, {
    ...attempt,
    parts: all,
    updated_at: now,
    finished_at: isFinished ? (attempt.finished_at ?? now) : null,
  });
  return after;
}

export async function saveAttempt(tx: Kysely<ProblemsTables>, attempt: Attempt): Promise<void> {
  const { parts, updated_at, finished_at } = attempt;
  await tx
    .insertInto("problem_attempts")
    .values(attempt)
    .onConflict((conflict) =>
      conflict
        .columns(["course_id", "person_id", "problem_id", "number"])
        .doUpdateSet({ parts, updated_at, finished_at }),
    )
    .execute();
}
