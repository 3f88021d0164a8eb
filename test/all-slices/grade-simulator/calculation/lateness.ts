import { rounded } from "./points.ts";
import type { Owner, Student, Work } from "./record.ts";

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

/** "A student has their group's dates", and "whoever leaves a group keeps its extension". */
export function ownDueDateOf(work: Work, student: Student, owner = work.isForTeams ? student.team : student) {
  const owners = [owner, ...(work.keptExtensions.get(student) ?? [])];
  return work.dueAt && Math.max(...owners.map((each) => dueDateOf(work, each) ?? 0));
}

/** Whether the student had the work, and was in the course, at this deadline. */
export function couldMeet(work: Work, student: Student, dueAt: number): boolean {
  const since = work.owedSince.get(student) ?? (work.isForTeams ? student.firstTeamAt : 0);
  return since <= dueAt && !student.timesAway.some(({ from, until }) => from <= dueAt && dueAt < until);
}

/** "Work that was due before a student got it, or while they were away, isn't late if they catch up on it." */
export function lateAfterOf(work: Work, student: Student, owner: Owner): number | null {
  const dueAt = ownDueDateOf(work, student, owner);
  const isCatchingUp = dueAt !== null && !couldMeet(work, student, dueAt);
  return isCatchingUp ? null : dueAt;
}

/** The days that have begun since the due date. Each ends at the time of day when the work was due. */
export function daysLate(arrivedAt: number, dueAt: number | null, timeZone: string): number {
  if (dueAt === null || arrivedAt <= dueAt) return 0;
  return Math.max(1, Math.ceil((wallClock(arrivedAt, timeZone) - wallClock(dueAt, timeZone)) / DAY));
}

type Rules = Pick<Work, "latePolicy" | "maximum">;

/** In the policy's unit. */
export function amountOff({ latePolicy, maximum }: Rules, days: number): number {
  const { kind, unit, amount, floorPercent } = latePolicy;
  if (days <= 0 || kind === "none") return 0;
  const most = unit === "points" ? ((100 - floorPercent) * maximum) / 100 : 100 - floorPercent;
  return kind === "fixed" ? amount : Math.min(days * amount, most);
}

export function afterDeduction(work: Rules, days: number, points: number): number {
  const one = { percent_of_grade: points / 100, percent_of_maximum: work.maximum / 100, points: 1 };
  return Math.max(0, rounded(points - amountOff(work, days) * one[work.latePolicy.unit]));
}

/** "Work takes as many as it's late, or as many as it can get, but none if those wouldn't make its deduction smaller." */
export function lateDaysTaken(work: Rules, days: number, available: number): number {
  const taken = Math.min(days, available);
  return amountOff(work, days - taken) < amountOff(work, days) ? taken : 0;
}
