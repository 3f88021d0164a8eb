/** How 0.4 and 0.5 decided whether a student had the chance to submit, from the history of their dates. */

import { z } from "zod";
import { timeOfId } from "#base/ids.ts";
import type { Dates } from "#contributions/assigned.ts";
import type { ActivityKind } from "#slices/activities/kind.ts";
import { commonDates, deadlineOf, shownDates, termsOf } from "#slices/activities/standing/dates.ts";
import { passedInTrash } from "#slices/activities/standing/lateness.ts";
import type { ActivityRow } from "#slices/activities/tables.ts";
import type { OldAssigned } from "./old-assigned.ts";

const instant = z.number().nullable();

/** The current extensions, and the former ones with the time when they were changed or removed. */
export const Extensions = z.array(
  z.object({
    ...{ id: z.string(), scope_id: z.string(), owner_id: z.string(), has_history: z.number() },
    ...{ opens_at: instant, due_at: instant, closes_at: instant, updated_at: z.number(), until: instant },
    ...{ time_percent: z.number().nullable(), extra_minutes: z.number(), extra_attempts: z.number() },
  }),
);
type Extension = z.output<typeof Extensions>[number];

/** One student in one activity. */
export interface OldSituation {
  readonly kind: ActivityKind;
  readonly activity: ActivityRow;
  readonly assigned: Pick<OldAssigned, "ofAt" | "changeTimes">;
  /** The dates of each assignee. */
  readonly allDates: readonly Dates[];
  readonly extensions: readonly Extension[];
  readonly studentId: string;
  /** The student's id or, for group work, their group's. Null if they have no group. */
  readonly ownerId: string | null;
  readonly inGroupSince: number;
  readonly formerGroups: readonly {
    readonly group_id: string;
    readonly since: number;
    readonly until: number;
  }[];
  /** When they joined the course, or a change of sections gave them the activity. */
  readonly since: number;
  readonly absences: readonly { readonly from: number; readonly until: number }[];
  isAfter(at: number, limit: number | null): boolean;
}

const givenAt = (row: Extension) => (row.has_history ? row.updated_at : timeOfId(row.id));

/** An owner's deadline at a time. It has the extensions that applied then, unless others are given. */
function deadlineAt(
  { kind, activity, assigned, extensions }: OldSituation,
  ownerId: string,
  at: number,
  given?: readonly Extension[],
) {
  const applied = given ?? extensions.filter((row) => givenAt(row) <= at && at < (row.until ?? Infinity));
  const own = applied.filter((row) => row.owner_id === ownerId);
  return deadlineOf(
    shownDates(kind, activity, termsOf(kind, activity, assigned.ofAt(activity.id, ownerId, at), own).dates),
  );
}

const today = Number.MAX_SAFE_INTEGER;

/** The deadline that an owner had at `leftAt`, but no later than they really had time to submit. */
function usableDeadline(old: OldSituation, ownerId: string, leftAt: number): number | null {
  const { activity, assigned, extensions, isAfter } = old;
  const first = Math.min(
    ...[commonDates(activity), ...old.allDates].map((each) => deadlineOf(each) ?? Infinity),
  );
  const ofExtensions = extensions.flatMap((row) =>
    row.owner_id === ownerId ? [givenAt(row), row.until ?? 0] : [],
  );
  const times = [...new Set([...assigned.changeTimes(activity.id, ownerId), ...ofExtensions])];
  let deadline = deadlineAt(old, ownerId, first) ?? Infinity;
  let hadTimeUntil = deadline;
  for (const since of times.filter((at) => first < at && at <= leftAt).sort((one, other) => one - other)) {
    deadline = deadlineAt(old, ownerId, since) ?? Infinity;
    hadTimeUntil = isAfter(since, deadline) ? Math.min(hadTimeUntil, since - 1) : deadline;
  }
  return deadline === Infinity ? null : Math.min(deadline, hadTimeUntil);
}

const spans = ({ isAfter }: OldSituation, from: number, until: number, deadline: number | null) =>
  !isAfter(from, deadline) && isAfter(until, deadline);

/** The former memberships during which the student missed the group's deadline. */
function missedInFormerGroups(old: OldSituation): OldSituation["formerGroups"] {
  const { activity, formerGroups, since, isAfter } = old;
  const inTime = formerGroups
    .map((each) => ({ ...each, deadline: usableDeadline(old, each.group_id, each.until) }))
    .filter((each) => !isAfter(each.since, each.deadline));
  return inTime.filter(
    ({ group_id, until, deadline }) =>
      spans(old, since, until, deadline) &&
      !passedInTrash(activity, deadline) &&
      !inTime.some((later) => later.group_id === group_id && later.until > until),
  );
}

function hadChanceIn05(old: OldSituation): boolean {
  const { activity, ownerId, inGroupSince, since, absences, isAfter } = old;
  if (missedInFormerGroups(old).length > 0) return true;
  if (ownerId === null) return false;
  const deadline = usableDeadline(old, ownerId, Infinity);
  const wasAway = (at: number | null) => absences.some(({ from, until }) => spans(old, from, until, at));
  return (
    !isAfter(Math.max(inGroupSince, since), deadline) &&
    !passedInTrash(activity, deadline) &&
    ![deadline, deadlineAt(old, ownerId, today)].some(wasAway)
  );
}

/** Students who left a group until `leftUntil` did so in 0.4, where that often undid having missed its deadline. */
export function hadChance(old: OldSituation, leftUntil: number): boolean {
  const { studentId, ownerId, extensions, isAfter } = old;
  const isOld = ({ until }: { readonly until: number }) => until <= leftUntil;
  if (!hadChanceIn05(old)) return false;
  if (!old.formerGroups.some(isOld)) return true;
  // 0.4 held students without a group to the dates as they are now.
  const savedIn04 = extensions.filter((row) => !row.has_history);
  const formerGroups = missedInFormerGroups(old).filter(
    (each) =>
      !isOld(each) ||
      ownerId !== null ||
      (spans(old, each.since, each.until, deadlineAt(old, each.group_id, today, savedIn04)) &&
        isAfter(each.until, deadlineAt(old, studentId, today))),
  );
  // It also only asked whether they could meet their current deadline.
  return formerGroups.length > 0 && formerGroups.every(isOld)
    ? hadChanceIn05({ ...old, formerGroups: [], inGroupSince: 0, ownerId: ownerId ?? studentId })
    : hadChanceIn05({ ...old, formerGroups });
}
