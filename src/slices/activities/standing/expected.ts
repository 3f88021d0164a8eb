/** Whether a student had the chance to submit in time. Without it, their work is never missing. */

import { hasCome, hasPassed, type Time } from "#base/time.ts";
import type { Dates } from "#contributions/assigned.ts";
import { acceptsLateWork, isDue } from "../kind.ts";
import type { Facts } from "../tables.ts";
import { deadlineOf, shownDates } from "./dates.ts";
import { passedInTrash } from "./lateness.ts";
import type { Situation } from "./standing.ts";

/** Whether a time is past a deadline, by the rules of this work. Nothing is past a deadline of null. */
type IsAfter = (at: number, limit: number | null) => boolean;

/** A due date includes its last millisecond. A window that only closes doesn't. */
export function isAfterIn({ kind, activity }: Situation): (at: Time, limit: number | null) => boolean {
  const acceptsLate = acceptsLateWork(kind, activity);
  return (at, limit) => limit !== null && (acceptsLate ? hasPassed(limit, at) : hasCome(limit, at));
}

/** Whether the work becomes missing if the student doesn't submit it. `dates` are their own. */
export function isExpectedOf(situation: Situation, facts: Facts, dates: Dates, isAfter: IsAfter): boolean {
  const { kind, activity, isAssigned, ownerId, inGroupSince, since, absences, parent } = situation;
  if (!isAssigned || kind.isInPerson || !(kind.canBeMissing?.(activity) ?? isDue(kind, activity)))
    return false;
  const followsParent = activity.due_after_ms !== null;
  const deadline = followsParent ? deadlineOf(dates) : usableDeadline(situation, ownerId, Infinity, isAfter);
  const missed = missedInFormerGroups(situation, isAfter);
  if (missed.length === 0 && (ownerId === null || isAfter(inGroupSince, deadline))) return false;
  const couldMeetDeadline =
    !passedInTrash(activity, deadline) &&
    !absences.some((away) => spans(away, deadline, isAfter) || spans(away, deadlineOf(dates), isAfter)) &&
    (followsParent || !isAfter(since, deadline));
  if (!couldMeetDeadline && missed.length === 0) return false;
  if (!followsParent) return !(activity.ended_at !== null && isAfter(dates.opensAt ?? 0, deadline));
  // A student who was given nothing to do has only missed it if they missed the work that it follows.
  const hasMissedParent =
    parent !== undefined &&
    parent.missingAfter !== null &&
    (parent.isZeroForMissing ? !parent.isExcused : !parent.isDone);
  return facts.own_due_at !== null || (activity.graded && hasMissedParent);
}

/** Whether the deadline passed during this period. */
export const spans = (
  { from, until }: { from: number; until: number },
  deadline: number | null,
  isAfter: IsAfter,
) => !isAfter(from, deadline) && isAfter(until, deadline);

/**
 * The former memberships during which the student missed the group's deadline. Leaving doesn't undo that, unless they came back
 * while the group had more time.
 */
export function missedInFormerGroups(situation: Situation, isAfter: IsAfter): Situation["formerGroups"] {
  const { activity, formerGroups, since } = situation;
  const inTime = formerGroups
    .map((each) => ({ ...each, deadline: usableDeadline(situation, each.group_id, each.until, isAfter) }))
    .filter((each) => !isAfter(each.since, each.deadline));
  return inTime.filter(
    ({ group_id, until, deadline }) =>
      isAfter(until, deadline) &&
      !isAfter(since, deadline) &&
      !passedInTrash(activity, deadline) &&
      !inTime.some((later) => later.group_id === group_id && later.until > until),
  );
}

/**
 * The deadline that an owner had at `leftAt`, when the student left it, but no later than they really had time to submit.
 * A deadline that has already passed when they get it, from an extension, a section or a new member, only forgives lateness.
 */
function usableDeadline(
  { kind, activity, pastDatesOf }: Situation,
  ownerId: string | null,
  leftAt: number,
  isAfter: IsAfter,
): number | null {
  const deadlineIn = (dates: Dates) => deadlineOf(shownDates(kind, activity, dates)) ?? Infinity;
  const { first, changes } = pastDatesOf(ownerId);
  let deadline = deadlineIn(first);
  let hadTimeUntil = deadline;
  for (const { since, dates } of changes) {
    if (since > leftAt) break;
    deadline = deadlineIn(dates);
    // The time that they had ends just before the change, so a member who brings the deadline with them had none.
    hadTimeUntil = isAfter(since, deadline) ? Math.min(hadTimeUntil, since - 1) : deadline;
  }
  return deadline === Infinity ? null : Math.min(deadline, hadTimeUntil);
}
