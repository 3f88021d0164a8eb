/** Moves dates by whole days in the course's time zone, so that 9:00 stays 9:00. */
import { zonedAt } from "#base/time-zone.ts";

/**
 * `at` plus this many days in `timeZone`. If the clocks skip that hour, the result is later by as much. If the hour
 * happens twice, it is the first one.
 */
export function shiftedBy(at: number, days: number, timeZone: string): number {
  return zonedAt(at, timeZone).add({ days }).epochMilliseconds;
}

/** The nearest number of days that keeps weekdays. If two are equally near, the later one. */
export function wholeWeeks(days: number): number {
  return Math.round(days / 7) * 7 + 0;
}
