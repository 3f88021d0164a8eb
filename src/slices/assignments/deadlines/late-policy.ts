/** Late deductions: from the points given to the points that count. */

import { Temporal } from "temporal-polyfill";
import { hasPassed, startOfToday, type Time } from "#base/time.ts";
import { dayMs } from "#base/time-units.ts";

export interface LatePolicy {
  readonly kind: "none" | "per_day" | "fixed";
  /** Percent of the given points, per started day or once. */
  readonly percent: number;
  /** For `per_day`: the percentage that always remains. */
  readonly floorPercent: number;
}

/** The policy from the assignment's row. */
export function latePolicyOf(row: {
  readonly late_policy: LatePolicy["kind"];
  readonly late_percent: number;
  readonly late_floor_percent: number;
}): LatePolicy {
  return { kind: row.late_policy, percent: row.late_percent, floorPercent: row.late_floor_percent };
}

export interface Lateness {
  readonly dueAt: number | null;
  readonly receivedAt: Time;
  /** The course's time zone, which decides when a day ends. */
  readonly timeZone: string;
}

/** The deduction in percent of the given points, 0 to 100. */
export function reductionPercent(policy: LatePolicy, lateness: Lateness): number {
  return percentForDays(policy, startedDaysLate(lateness));
}

/** The same for a number of days. Below 1, there is none. */
export function percentForDays({ kind, percent, floorPercent }: LatePolicy, days: number): number {
  if (kind === "none" || days <= 0) return 0;
  if (kind === "fixed") return percent;
  return Math.min(days * percent, 100 - floorPercent);
}

/**
 * Days that have started since the due date, 0 if on time. A day ends at the time of day at which the work was due:
 * what was due on Saturday at 23:59 is one day late until Sunday at 23:59, even if the clocks change.
 */
export function startedDaysLate({ dueAt, receivedAt, timeZone }: Lateness): number {
  if (dueAt === null || !hasPassed(dueAt, receivedAt)) return 0;
  const due = Temporal.Instant.fromEpochMilliseconds(dueAt).toZonedDateTimeISO(timeZone);
  // At most as many as have started, even if the clocks have changed.
  let days = Math.max(1, Math.floor((startOfToday(receivedAt) - dueAt) / dayMs));
  while (hasPassed(due.add({ days }).epochMilliseconds, receivedAt)) days++;
  return days;
}

/** The points that count after losing `percent` of them. A late revision never gets less than the work earned on time. */
export function countedHundredths(
  grade: { readonly raw_hundredths: number; readonly on_time_hundredths: number | null },
  percent: number,
): number {
  return Math.max(Math.round((grade.raw_hundredths * (100 - percent)) / 100), grade.on_time_hundredths ?? 0);
}
