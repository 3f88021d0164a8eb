/**
 * When an assignment is open, due and closed, for everyone and for one student. Every policy, list and page asks here,
 * so that no one is told one date and graded by another.
 */

import { hasCome, hasPassed, type Time } from "#base/time.ts";
import { type Problem, Refusal } from "#kernel/declare/errors.ts";

/** The dates for everyone. Milliseconds UTC, or null if not set. */
export interface AssignmentDates {
  readonly availableFrom: number | null;
  readonly dueAt: number | null;
  /** Nothing is accepted after this. */
  readonly untilAt: number | null;
  /** Null for unlimited. */
  readonly attemptsMax: number | null;
}

/** What one student or group was granted. Null where the date for everyone applies. */
export interface ExtraTime {
  readonly dueAt: number | null;
  readonly untilAt: number | null;
  readonly extraAttempts: number;
}

/** What an extension still adds to the current dates. Null for each date that gains no time. */
export function datesGained(
  dates: Pick<AssignmentDates, "dueAt" | "untilAt">,
  extension: Pick<ExtraTime, "dueAt" | "untilAt">,
): Pick<ExtraTime, "dueAt" | "untilAt"> {
  const gained = (everybodys: number | null, own: number | null) =>
    everybodys !== null && own !== null && own > everybodys ? own : null;
  return {
    dueAt: gained(dates.dueAt, extension.dueAt),
    untilAt: gained(dates.untilAt, extension.untilAt),
  };
}

/** Where a moment falls. The exact millisecond of a deadline still counts as on time. */
export type Window = "upcoming" | "open" | "late" | "closed";

export function windowAt(dates: AssignmentDates, now: Time): Window {
  if (dates.availableFrom !== null && !hasCome(dates.availableFrom, now)) return "upcoming";
  if (dates.untilAt !== null && hasPassed(dates.untilAt, now)) return "closed";
  return isLate(dates.dueAt, now) ? "late" : "open";
}

/** Whether a submission received at `receivedAt` is late. The exact millisecond of the due date is on time. */
export function isLate(dueAt: number | null, receivedAt: Time): boolean {
  return dueAt !== null && hasPassed(dueAt, receivedAt);
}

/** The moment from which missing work counts as missing, or null for never. */
export function missingAfter({ dueAt, untilAt }: Pick<AssignmentDates, "dueAt" | "untilAt">): number | null {
  return dueAt ?? untilAt;
}

/** Refuses dates that contradict each other, and names each field that would have to change. */
export function requireConsistentDates(dates: Omit<AssignmentDates, "attemptsMax">): void {
  const problems = dateProblems(dates);
  if (problems.length === 0) return;
  throw new Refusal("invalid_input", problems.map(({ message }) => message).join(" "), { problems });
}

export function dateProblems({
  availableFrom,
  dueAt,
  untilAt,
}: Omit<AssignmentDates, "attemptsMax">): Problem[] {
  const problems: Problem[] = [];
  if (availableFrom !== null && dueAt !== null && dueAt <= availableFrom)
    problems.push({
      field: "dueAt",
      message:
        "The due date must be after the opening date. Choose a later due date or an earlier opening date.",
    });
  if (untilAt !== null && dueAt !== null && untilAt < dueAt)
    problems.push({
      field: "untilAt",
      message: "The closing date is before the due date. Choose the due date or later.",
    });
  if (availableFrom !== null && untilAt !== null && dueAt === null && untilAt <= availableFrom)
    problems.push({
      field: "untilAt",
      message: "The closing date is before students can see the assignment. Choose a later one.",
    });
  return problems;
}
