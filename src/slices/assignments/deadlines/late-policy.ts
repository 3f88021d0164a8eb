/** Late deductions: from the points given to the points that count. */
import { Temporal } from "temporal-polyfill";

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
  readonly receivedAt: number;
  /** The course's time zone, which decides when a day ends. */
  readonly timeZone: string;
}

/** The points in hundredths after the deduction, from 0 to the given points. */
export function reducedHundredths(rawHundredths: number, policy: LatePolicy, lateness: Lateness): number {
  const percent = reductionPercent(policy, lateness);
  return Math.round((rawHundredths * (100 - percent)) / 100);
}

/** The deduction in percent of the given points, 0 to 100. */
export function reductionPercent({ kind, percent, floorPercent }: LatePolicy, lateness: Lateness): number {
  const days = startedDaysLate(lateness);
  if (kind === "none" || days === 0) return 0;
  if (kind === "fixed") return percent;
  return Math.min(days * percent, 100 - floorPercent);
}

/**
 * Days that have started since the due date, 0 if on time. A day ends at the time of day at which the work was due:
 * what was due on Saturday at 23:59 is one day late until Sunday at 23:59, even if the clocks change.
 */
export function startedDaysLate({ dueAt, receivedAt, timeZone }: Lateness): number {
  if (dueAt === null || receivedAt <= dueAt) return 0;
  const due = Temporal.Instant.fromEpochMilliseconds(dueAt).toZonedDateTimeISO(timeZone);
  const received = Temporal.Instant.fromEpochMilliseconds(receivedAt).toZonedDateTimeISO(timeZone);
  const whole = due.until(received, { largestUnit: "day" }).days;
  const isExact = due.add({ days: whole }).epochMilliseconds === receivedAt;
  return isExact ? whole : whole + 1;
}
