/** The dates that a student or group had in the past. They tell whether someone had the chance to submit (`expected.ts`). */

import type { Dates } from "#contributions/assigned.ts";
import type { AssignedWithReasons } from "#slices/courses/api.ts";
import { type AnyExtension, extensionChangeTimes, extensionsAt } from "../extensions/history.ts";
import { commonDates, type DatedActivity, deadlineOf, type Timing, termsOf } from "./dates.ts";

export interface PastDates {
  /** Their dates at the activity's first deadline for anyone. What they had before then makes no difference. */
  readonly first: Dates;
  /** Their dates after each later change of extensions, sections or group members, oldest first. */
  readonly changes: readonly { readonly since: number; readonly dates: Dates }[];
}

/**
 * Returns a function that gives an owner's past dates in this activity. `extensions` has the current and former ones by owner.
 * The dates that staff have set in the activity or under "Assign to" have no history, so correcting one corrects the past too.
 */
export function pastDatesIn(
  kind: Timing,
  activity: DatedActivity,
  assigned: Pick<AssignedWithReasons, "ids" | "ofAt" | "changeTimes" | "allDates">,
  extensions: ReadonlyMap<string, readonly AnyExtension[]>,
): (ownerId: string) => PastDates {
  const { id, course_id } = activity;
  const main = commonDates(activity);
  const firstDeadline = Math.min(
    ...[main, ...assigned.allDates(id, main)].map((each) => deadlineOf(each) ?? Infinity),
  );
  const datesWith = (given: readonly Dates[], own: readonly AnyExtension[]) =>
    termsOf(kind, activity, given, own).dates;
  const usual: PastDates = { first: datesWith([], []), changes: [] };

  function pastDatesOf(ownerId: string): PastDates {
    const own = (extensions.get(ownerId) ?? []).filter(
      ({ scope_id }) => scope_id === id || scope_id === course_id,
    );
    const datesAt = (at: number) => datesWith(assigned.ofAt(id, ownerId, at), extensionsAt(own, at));
    const times = new Set([...assigned.changeTimes(id, ownerId), ...extensionChangeTimes(own)]);
    return {
      first: datesAt(firstDeadline),
      changes: [...times]
        .filter((at) => at > firstDeadline)
        .sort((one, other) => one - other)
        .map((since) => ({ since, dates: datesAt(since) })),
    };
  }

  // Every current and former member of a group asks for the same history.
  const known = new Map<string, PastDates>();
  return (ownerId) => {
    // Reports ask for every student and activity, and most have the same dates.
    if (!assigned.ids.has(id) && !extensions.has(ownerId)) return usual;
    const dates = known.get(ownerId) ?? pastDatesOf(ownerId);
    known.set(ownerId, dates);
    return dates;
  };
}
