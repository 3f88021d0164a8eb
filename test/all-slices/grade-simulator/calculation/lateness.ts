import type { LatePolicy, Owner, Work } from "./record.ts";

const DAY = 86_400_000;
const formats = new Map<string, Intl.DateTimeFormat>();

/** What the clocks of a time zone show at a moment, as if that were UTC. */
function wallClock(at: number, timeZone: string): number {
  const format =
    formats.get(timeZone) ?? new Intl.DateTimeFormat("en", { timeZone, timeZoneName: "longOffset" });
  formats.set(timeZone, format);
  const [, sign, hours = "0", minutes = "0"] = /GMT([+-])(\d\d):(\d\d)/.exec(format.format(at)) ?? [];
  return at + (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}

/** An extension only ever gives more time. */
export function dueDateOf(work: Work, owner: Owner | null): number | null {
  if (work.dueAt === null) return null;
  return Math.max(work.dueAt, (owner && work.extensions.get(owner)) ?? work.dueAt);
}

/** The days that have begun since the due date. Each ends at the time of day when the work was due. */
export function daysLate(arrivedAt: number, dueAt: number | null, timeZone: string): number {
  if (dueAt === null || arrivedAt <= dueAt) return 0;
  return Math.max(1, Math.ceil((wallClock(arrivedAt, timeZone) - wallClock(dueAt, timeZone)) / DAY));
}

export function percentOff(policy: LatePolicy, days: number): number {
  if (days <= 0 || policy.kind === "none") return 0;
  return policy.kind === "fixed"
    ? policy.percent
    : Math.min(days * policy.percent, 100 - policy.floorPercent);
}

/** "Work takes as many as it's late, or as many as it can get, but none if those wouldn't make its deduction smaller." */
export function lateDaysTaken(policy: LatePolicy, days: number, available: number): number {
  const taken = Math.min(days, available);
  return percentOff(policy, days - taken) < percentOff(policy, days) ? taken : 0;
}
