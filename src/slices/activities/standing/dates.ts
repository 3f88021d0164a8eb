/** A student's dates in an activity. Everything asks here, so that no one is told one date and held to another. */

import { dayMs, minuteMs } from "#base/time-units.ts";
import type { Assigned, Dates } from "#contributions/assigned.ts";
import type { AfterClosing } from "#kernel/access/result-hold.ts";
import { decideDates } from "#slices/courses/api.ts";
import type { ActivityKind } from "../kind.ts";
import type { ActivityRow, ExtensionRow, GradeRelease } from "../tables.ts";

/** Without a time limit, the time from opening to closing counts as the limit if it's at most this long. */
export const minutesMax = 24 * 60;

export type DatedActivity = Pick<
  ActivityRow,
  "id" | "course_id" | "opens_at" | "due_at" | "closes_at" | "ended_at" | "time_limit_minutes"
>;

/** What the dates depend on in a kind. */
export type Timing = Pick<ActivityKind, "dates" | "isTimed">;

/** The dates for everyone, as staff have set them. */
export const commonDates = (activity: DatedActivity): Dates => ({
  opensAt: activity.opens_at,
  dueAt: activity.due_at,
  closesAt: activity.closes_at,
});

/** The time after which work is missing. Null if it never is. */
export const deadlineOf = ({ dueAt, closesAt }: Dates) => dueAt ?? closesAt;

/** What the dates depend on in an extension. */
type Granted = Pick<
  ExtensionRow,
  "scope_id" | "opens_at" | "due_at" | "closes_at" | "time_percent" | "extra_minutes" | "extra_attempts"
>;

const datesOfExtension = (row: Granted): Dates => ({
  opensAt: row.opens_at,
  dueAt: row.due_at,
  closesAt: row.closes_at,
});

/** The activity's dates that its kind lets staff set, for `saveAssignTo`. */
export function settableDates({ dates }: Timing, activity: DatedActivity): Partial<Dates> {
  const all = commonDates(activity);
  return Object.fromEntries(dates.map((name) => [name, all[name]]));
}

/** The dates that a student was assigned, before extensions. */
export function assignedDates(kind: Timing, activity: DatedActivity, assigned: readonly Dates[]): Dates {
  const common = commonDates(activity);
  if (!kind.isTimed) return decideDates(common, assigned);
  // Joining sittings that end before another begins would keep an exam open for the days in between.
  const sittings = assigned.map((own) => decideDates(common, [own]));
  const lastOpening = Math.max(...sittings.map(({ opensAt }) => opensAt ?? 0));
  return decideDates(
    common,
    sittings.filter(({ closesAt }) => closesAt === null || closesAt > lastOpening),
  );
}

/**
 * The minutes that a time factor multiplies: the time limit, or else the time from opening to closing. Null if there is
 * neither, or it's open for more than a day, because then time isn't what limits students.
 */
export function scaledMinutes({ time_limit_minutes, opens_at, closes_at }: DatedActivity): number | null {
  if (time_limit_minutes !== null || opens_at === null || closes_at === null) return time_limit_minutes;
  const minutes = Math.max(1, Math.round((closes_at - opens_at) / minuteMs));
  return minutes <= minutesMax ? minutes : null;
}

/**
 * The dates and extras of a student or group. `extensions` are theirs, and may include some for other activities and
 * those of former groups. The activity's time factor replaces the course's. Extra minutes and attempts add up.
 */
export function termsOf(
  kind: Timing,
  activity: DatedActivity,
  assigned: readonly Dates[],
  extensions: readonly Granted[],
) {
  const base = assignedDates(kind, activity, assigned);
  const [own, ...former] = extensions.filter(({ scope_id }) => scope_id === activity.id);
  const general = kind.isTimed
    ? extensions.find(({ scope_id }) => scope_id === activity.course_id)
    : undefined;
  const timePercent = own?.time_percent ?? general?.time_percent ?? 100;
  const extraMinutes = (own?.extra_minutes ?? 0) + (general?.extra_minutes ?? 0);
  const scaled =
    timePercent === 100
      ? 0
      : (scaledMinutes({ ...activity, opens_at: base.opensAt, closes_at: base.closesAt }) ?? 0);
  const addedMinutes = Math.ceil((scaled * timePercent) / 100) - scaled + extraMinutes;
  const granted = own && datesOfExtension(own);
  const dates =
    (own ?? general) === undefined
      ? base
      : former.reduce(
          (dates, each) => decideDates(dates, [], datesOfExtension(each)),
          decideDates(base, [], { ...granted, addedMs: addedMinutes * minuteMs }),
        );
  return {
    dates,
    /** Their dates without extensions. */
    base,
    isExtended: dates.dueAt !== base.dueAt || dates.closesAt !== base.closesAt,
    timePercent,
    extraMinutes,
    addedMinutes,
    extraAttempts: (own?.extra_attempts ?? 0) + (general?.extra_attempts ?? 0),
  };
}

/** The dates that people are shown. Ending an activity closes it for everyone, and work that can't be late is due when it closes. */
export function shownDates(kind: Timing, { ended_at }: DatedActivity, dates: Dates): Dates {
  const closesAt = ended_at === null ? dates.closesAt : Math.min(ended_at, dates.closesAt ?? ended_at);
  const isDueAtClosing = kind.dates.includes("closesAt") && !kind.dates.includes("dueAt");
  return { opensAt: dates.opensAt, dueAt: isDueAtClosing ? closesAt : dates.dueAt, closesAt };
}

/** Each set of dates that the activity has for someone. `extensions` has those of the whole course, by owner. */
export function datesOfAll(
  kind: Timing,
  activity: DatedActivity,
  assigned: Assigned,
  extensions: ReadonlyMap<string, readonly ExtensionRow[]>,
): Dates[] {
  const { id } = activity;
  const extended = [...extensions].filter(([ownerId]) => assigned.isFor(id, ownerId));
  return [
    ...assigned.allDates(id, commonDates(activity)),
    ...extended.map(([ownerId, own]) => termsOf(kind, activity, assigned.of(id, ownerId), own).dates),
  ];
}

/** Each date on which the activity closes for someone. Infinity means never. Work that is assigned to no one yet also gets Infinity. */
export function closingDates(all: readonly Dates[]): number[] {
  return all.length === 0 ? [Infinity] : [...new Set(all.map(({ closesAt }) => closesAt ?? Infinity))];
}

/** When the work has closed for everyone, and what they sent in time has been saved. */
export const closedForAllAt = (all: readonly Dates[], afterClosing: AfterClosing) =>
  afterClosing(Math.max(...closingDates(all)));

/** The time from which students see results under this `release` rule. Infinity if no such time is known. */
export function shownFrom(
  release: GradeRelease,
  { released_at }: Pick<ActivityRow, "released_at">,
  closedAt: () => number,
): number {
  if (release === "after_submit") return 0;
  if (release === "never") return Infinity;
  const released = released_at ?? Infinity;
  // `after_close` waits for the last closing date. Otherwise classmates could pass the answers to someone who has more time.
  return release === "on_release" ? released : Math.min(released, closedAt());
}

/** The dates of students without any of their own. `parent` is for work that follows it. */
export function usualDates(kind: Timing, activity: ActivityRow, parent: ActivityRow | undefined): Dates {
  const dates = shownDates(kind, activity, commonDates(activity));
  const dueAt = dueAfterParent(activity, parent?.due_at ?? parent?.closes_at ?? null);
  return dueAt === null ? dates : { ...dates, dueAt };
}

/**
 * When work that follows other work is due, such as a peer review. If it only opened after the other's `deadline`, its days count
 * from then, but it's still due at the same time of day. Null for work with its own due date.
 */
export function dueAfterParent(
  { due_after_ms, opens_at }: ActivityRow,
  deadline: number | null,
): number | null {
  if (due_after_ms === null || deadline === null) return null;
  return atTimeOfDeadline(deadline, opens_at ?? deadline) + due_after_ms;
}

/** The time closest to `at` that is a whole number of days after the deadline. */
export const atTimeOfDeadline = (deadline: number, at: number) =>
  deadline + Math.max(0, Math.round((at - deadline) / dayMs)) * dayMs;
