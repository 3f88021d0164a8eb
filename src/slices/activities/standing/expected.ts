/** Whether a student had the chance to submit in time. Without it, their work is never missing. */

import type { Dates } from "#contributions/assigned.ts";
import { isDue } from "../kind.ts";
import type { Facts } from "../tables.ts";
import { deadlineOf, shownDates } from "./dates.ts";
import type { Situation } from "./standing.ts";

/** Whether a time is past a deadline, by the rules of this work. Nothing is past a deadline of null. */
type IsAfter = (at: number, limit: number | null) => boolean;

/** Whether the work becomes missing if the student doesn't submit it. `dates` are their own. */
export function isExpectedOf(situation: Situation, facts: Facts, dates: Dates, isAfter: IsAfter): boolean {
  const { kind, activity, isAssigned, ownerId, inGroupSince, since, absences, parent } = situation;
  if (!isAssigned || kind.isInPerson || !(kind.canBeMissing?.(activity) ?? isDue(kind, activity)))
    return false;
  const followsParent = activity.due_after_ms !== null;
  const deadline = followsParent ? deadlineOf(dates) : usableDeadline(situation, ownerId, Infinity, isAfter);
  if ((ownerId === null || isAfter(inGroupSince, deadline)) && !missedInFormerGroup(situation, isAfter))
    return false;
  if (absences.some((away) => spans(away, deadline, isAfter) || spans(away, deadlineOf(dates), isAfter)))
    return false;
  if (!followsParent)
    return (
      !isAfter(since, deadline) && !(activity.ended_at !== null && isAfter(dates.opensAt ?? 0, deadline))
    );
  // A student who was given nothing to do has only missed it if they missed the work that it follows.
  const hasMissedParent =
    parent !== undefined &&
    parent.missingAfter !== null &&
    (parent.isZeroForMissing ? !parent.isExcused : !parent.isDone);
  return facts.own_due_at !== null || (activity.graded && hasMissedParent);
}

/** Whether the deadline passed during this period. */
const spans = ({ from, until }: { from: number; until: number }, deadline: number | null, isAfter: IsAfter) =>
  !isAfter(from, deadline) && isAfter(until, deadline);

/** Leaving a group after its deadline doesn't undo having missed it, unless the student's own date was still to come. */
function missedInFormerGroup(situation: Situation, isAfter: IsAfter): boolean {
  const { formerGroups, ownerId, termsOf, datesOverTime } = situation;
  return formerGroups.some(({ group_id, since: from, until }) => {
    const wasThereAt = (deadline: number | null) => spans({ from, until }, deadline, isAfter);
    const leftAt = Math.max(
      ...formerGroups.flatMap((each) => (each.group_id === group_id ? each.until : [])),
    );
    // In 0.4, any extension for a group also counted for former members without a group. The update must not give them a zero.
    const old = ownerId === null ? datesOverTime(group_id).find((each) => each.isFromUpdate) : undefined;
    return (
      wasThereAt(usableDeadline(situation, group_id, leftAt, isAfter)) &&
      isAfter(until, deadlineOf(termsOf(null).dates)) &&
      (old === undefined || wasThereAt(deadlineOf(old.dates)))
    );
  });
}

/**
 * The deadline that an owner had at `leftAt`, when the student last belonged to it. A later deadline doesn't count if it had
 * already passed when it was given: that forgives lateness, but gives no one time to submit.
 */
function usableDeadline(
  { kind, activity, termsOf, datesOverTime }: Situation,
  ownerId: string | null,
  leftAt: number,
  isAfter: IsAfter,
): number | null {
  const deadlineIn = (dates: Dates) => deadlineOf(shownDates(kind, activity, dates));
  let usable = deadlineIn(termsOf(ownerId).base);
  for (const { since, dates } of datesOverTime(ownerId)) {
    if (since > leftAt) break;
    const given = deadlineIn(dates);
    const isLater = (given ?? Infinity) > (usable ?? Infinity);
    if (!(isLater && isAfter(since, given))) usable = given;
  }
  return usable;
}
