/** Whether a student had the chance to submit in time. Without it, their work is never missing. */

import { hasCome, hasPassed, type Time } from "#base/time.ts";
import { dayMs } from "#base/time-units.ts";
import type { Dates } from "#contributions/assigned.ts";
import { chanceSince } from "#slices/courses/api.ts";
import { acceptsLateWork, isDue } from "../kind.ts";
import type { Facts } from "../tables.ts";
import type { Situation } from "./standing.ts";

/** Returns whether a time is past a deadline. A due date includes its last millisecond, and a window that only closes doesn't. */
export function isAfterIn({
  kind,
  activity,
}: Pick<Situation, "kind" | "activity">): (at: Time, limit: number | null) => boolean {
  const acceptsLate = acceptsLateWork(kind, activity);
  return (at, limit) => limit !== null && (acceptsLate ? hasPassed(limit, at) : hasCome(limit, at));
}

/** Whether the work becomes missing if the student doesn't submit it. `dates` and `deadline` are their own. */
export function isExpectedOf(
  situation: Situation,
  facts: Facts,
  dates: Dates,
  deadline: number | null,
): boolean {
  const { kind, activity, isAssigned, chance, parent } = situation;
  const isAfter = isAfterIn(situation);
  if (!isAssigned || deadline === null || isAfter(chanceSince(chance, deadline), deadline)) return false;
  // Staff bring in work that is done in person. Its absence only means something once they have returned that of the student's day.
  if (kind.isInPerson) return (activity.released_at ?? -Infinity) >= deadline - dayMs;
  if (!(kind.canBeMissing?.(activity) ?? isDue(kind, activity))) return false;
  if (activity.due_after_ms === null)
    return !(activity.ended_at !== null && isAfter(dates.opensAt ?? 0, deadline));
  // A student who was given nothing to do has only missed it if they missed the work that it follows.
  const hasMissedParent =
    parent !== undefined &&
    parent.missingAfter !== null &&
    (parent.isZeroForMissing ? !parent.isExcused : !parent.isDone);
  return facts.own_due_at !== null || (activity.graded && hasMissedParent);
}
