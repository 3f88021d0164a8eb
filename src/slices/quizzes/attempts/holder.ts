/** An open attempt belongs to one tab of one session, until its time is up. Only that tab reads or changes it. */

import type { Kysely } from "kysely";
import { hasCome, type Time } from "#base/time.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Origin } from "#kernel/declare/operation.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { deadlineOf, loadRules, type QuizRules } from "../accommodations/rules.ts";
import { isNewDevice } from "../exams/device.ts";
import type { QuizAnswersTable, QuizAttemptsTable, QuizzesTables } from "../tables.ts";
import type { FoundAttempt } from "./policy.ts";

interface Asking {
  readonly found: FoundAttempt;
  readonly actor: Actor;
  readonly origin: Origin;
  readonly input: { readonly tab: string };
  readonly now: number;
}

export const attemptStates = ["open", "elsewhere", "time_up", "submitted"] as const;
type AttemptState = (typeof attemptStates)[number];

export const heldRefusals = {
  attempt_elsewhere: "conflict",
  attempt_time_up: "failed_precondition",
  attempt_submitted: "failed_precondition",
} as const;

const messages = {
  elsewhere: "This attempt is open in another tab or on another device. Continue there, or move it here.",
  time_up: "Time is up. The answers that were saved in time count.",
  submitted: "This attempt has been submitted, so its answers can't be changed.",
} as const;

/** The value of the `holder` column. */
export function holderOf(actor: Actor, tab: string): string {
  return `${personOf(actor).sessionId} ${tab}`;
}

/** Whether any tab of this session has the attempt. */
export function isInSession({ holder }: QuizAttemptsTable, actor: Actor): boolean {
  return holder?.startsWith(holderOf(actor, "")) === true;
}

/** Whether an attempt still takes answers. It stops at its deadline, even before it's submitted. */
export function isRunning(
  attempt: Pick<QuizAttemptsTable, "started_at" | "submitted_at">,
  rules: QuizRules,
  now: Time,
): boolean {
  return attempt.submitted_at === null && !hasCome(deadlineOf(rules, attempt.started_at) ?? Infinity, now);
}

/** The state of an attempt for the tab that asks, and the student's rules. */
export async function loadAttemptState(
  db: Kysely<QuizzesTables>,
  { found: { row, parent }, actor, origin, input, now }: Asking,
): Promise<{ readonly state: AttemptState; readonly rules: QuizRules }> {
  const rules = await loadRules(db, parent, row.student_id);
  if (!isRunning(row, rules, now))
    return { rules, state: row.submitted_by === "student" ? "submitted" : "time_up" };
  const isHere = row.holder === holderOf(actor, input.tab) && !isNewDevice(row, { origin });
  return { rules, state: isHere ? "open" : "elsewhere" };
}

/** Says why a tab can't work on an attempt. */
export function refusalIn(state: Exclude<AttemptState, "open">): Refusal {
  return new Refusal(`attempt_${state}`, messages[state], { kind: heldRefusals[`attempt_${state}`] });
}

/** Refuses unless the attempt is open in the tab that asks. */
export async function requireHeld(db: Kysely<QuizzesTables>, asking: Asking): Promise<void> {
  const { state } = await loadAttemptState(db, asking);
  if (state !== "open") throw refusalIn(state);
}

/**
 * The same for a change of an answer. The schedule can submit an attempt at its deadline while a change that came before it still
 * waits in a queue. That change counts, unless a person has graded the answer. Returns whether it's such a change.
 */
export async function requireInTime(
  db: Kysely<QuizzesTables>,
  asking: Asking,
  answer: Pick<QuizAnswersTable, "manual_hundredths">,
): Promise<boolean> {
  const { found, now } = asking;
  const wasOvertaken =
    found.row.submitted_by === "deadline" &&
    now < (found.row.submitted_at ?? 0) &&
    answer.manual_hundredths === null;
  const row = wasOvertaken ? { ...found.row, submitted_at: null } : found.row;
  await requireHeld(db, { ...asking, found: { ...found, row } });
  return wasOvertaken;
}
