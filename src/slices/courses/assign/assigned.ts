/** Who activities are for. A course where everything is for everyone costs one query, which the whole class shares. */

import type { Assigned, Dates } from "#contributions/assigned.ts";
import type { Database } from "#engines/store/port.ts";
import { decideDates, noDates } from "./dates.ts";
import { everyoneElse, loadActivities, loadStudents } from "./rows.ts";
import type { KeptActivity } from "./tables.ts";

const forEveryone = [noDates];

/** Also says why an activity is for someone, which decides what they keep after a change. */
export interface AssignedWithReasons extends Assigned {
  /** The assignees that cover a student, without those of their group. `at` is for an earlier time. */
  assigneeIds(id: string, studentId: string, at?: number): string[];
  /** The assignees whose dates the owner has, including those of their group. */
  sharedAssigneeIds(id: string, ownerId: string): string[];
  /** Null unless it's group work. */
  groupSetId(id: string): string | null;
  /** Whether the student has to do the activity even without their group. */
  isOwn(id: string, studentId: string): boolean;
  /** The assignees whose dates a group had through this member at an earlier time, except those that it keeps itself. */
  throughMember(id: string, memberId: string, at: number): string[];
  /** Like `of`, with the sections and group members of an earlier time. The assignees' dates are today's. */
  ofAt(id: string, ownerId: string, at: number): readonly Dates[];
  /** The times from which `ofAt` may give something else than before, in any order. */
  changeTimes(id: string, ownerId: string): number[];
}

/** Loads who the activities of these courses are for. With `studentIds`, the result can only answer for those students and for groups. */
export async function loadAssigned(
  database: Database,
  courseIds: readonly string[],
  studentIds?: readonly string[],
): Promise<AssignedWithReasons> {
  const activities = await loadActivities(database, courseIds);
  const hasGroups = activities.values().some(({ teams }) => teams !== undefined);
  const { sections, kept, changes } = await loadStudents(
    database,
    [...new Set(activities.values().map(({ courseId }) => courseId))],
    hasGroups ? undefined : studentIds,
  );
  const keptOf = (id: string, studentId: string, at = Infinity) =>
    (kept.get(studentId)?.get(id) ?? []).filter(
      ({ groupId, keptAt, until = Infinity }) =>
        keptAt <= at &&
        at <= until &&
        (groupId === undefined || activities.get(id)?.teams?.get(groupId)?.has(studentId)),
    );
  const lastMerge = (id: string, studentId: string) =>
    keptOf(id, studentId).findLast(({ groupSince }) => groupSince !== undefined);
  const changesOf = (id: string, ownerId: string) =>
    (changes.get(ownerId) ?? []).filter((row) => row.course_id === activities.get(id)?.courseId);
  const sectionsAt = (id: string, studentId: string, at: number) =>
    changesOf(id, studentId).find((row) => row.section_ids_before !== null && (row.changed_at ?? 0) > at)
      ?.section_ids_before ??
    sections.get(studentId) ??
    [];

  function assigneeIds(id: string, studentId: string, at = Infinity): string[] {
    const dates = activities.get(id)?.dates;
    if (dates === undefined) return [everyoneElse];
    if (dates.has(studentId)) {
      // Dates by name win, unless a merge kept them together with those of the other account.
      const merged = keptOf(id, studentId)
        .filter((each) => each.groupSince !== undefined && each.assigneeIds.includes(studentId))
        .flatMap((each) => each.assigneeIds);
      return [...new Set([studentId, ...merged])].filter((each) => dates.has(each));
    }
    const everKept = keptOf(id, studentId, at);
    const wasStarted = (each: KeptActivity) =>
      each.isStarted && each.assigneeIds.some((old) => dates.has(old));
    // Work that was submitted before a merge has the dates it had then. They replace whatever either account had kept until then.
    const merge = everKept.findLastIndex((each) => each.groupSince !== undefined && wasStarted(each));
    const allKept = everKept.slice(Math.max(merge, 0));
    const current = allKept.some(wasStarted) ? [] : sectionsAt(id, studentId, at);
    const earlier = allKept.flatMap((each) => (each.isOptional ? [] : each.assigneeIds));
    const optional = allKept.flatMap((each) => (each.isOptional ? each.assigneeIds : []));
    const hasDates = (each: string) =>
      Object.values(dates.get(each) ?? noDates).some((date) => date !== null);
    // Sections with dates win over sections without. Otherwise a lecture section that is listed without dates would cancel the
    // dates of all its labs.
    const deciding = [...current, ...earlier].some(hasDates) ? current.filter(hasDates) : current;
    const own = [...deciding, ...earlier].filter((each) => dates.has(each));
    return [...new Set([...(own.length === 0 ? [everyoneElse] : own), ...optional])].filter((each) =>
      dates.has(each),
    );
  }

  const membersWith = (id: string, ownerId: string) => [
    ...(activities.get(id)?.teams?.get(ownerId)?.keys() ?? [ownerId]),
  ];

  function sharedAssigneeIds(id: string, ownerId: string): string[] {
    const members = membersWith(id, ownerId);
    // A group keeps the dates of its former members, so that its submissions don't become late.
    const former = members.includes(ownerId) ? [] : keptOf(id, ownerId).flatMap((each) => each.assigneeIds);
    return [...new Set([...members.flatMap((studentId) => assigneeIds(id, studentId)), ...former])];
  }

  function of(id: string, ownerId: string): readonly Dates[] {
    const dates = activities.get(id)?.dates;
    return dates === undefined
      ? forEveryone
      : sharedAssigneeIds(id, ownerId).flatMap((each) => dates.get(each) ?? []);
  }

  const throughMember = (id: string, memberId: string, at: number) =>
    at <= (lastMerge(id, memberId)?.keptAt ?? -1) ? [] : assigneeIds(id, memberId, at);

  function ofAt(id: string, ownerId: string, at: number): readonly Dates[] {
    const activity = activities.get(id);
    if (activity === undefined) return forEveryone;
    const memberships = activity.memberships?.get(ownerId);
    const ids =
      memberships === undefined
        ? assigneeIds(id, ownerId, at)
        : [
            ...memberships.flatMap(({ person_id, since, until }) =>
              since <= at && at <= (until ?? Infinity) ? throughMember(id, person_id, at) : [],
            ),
            ...keptOf(id, ownerId, at).flatMap((each) => each.assigneeIds),
          ];
    return ids.flatMap((each) => activity.dates.get(each) ?? []);
  }

  function changeTimes(id: string, ownerId: string): number[] {
    if (!activities.has(id)) return [];
    const memberships = activities.get(id)?.memberships?.get(ownerId) ?? [];
    const rows = [ownerId, ...memberships.map((row) => row.person_id)].flatMap((each) => changesOf(id, each));
    const own = kept.get(ownerId)?.get(id) ?? [];
    return [
      ...rows.flatMap((row) => row.changed_at ?? []),
      ...own.flatMap(({ until }) => (until === undefined ? [] : until + 1)),
      // A group keeps the dates of a merged member up to and including the millisecond of the merge.
      ...own.flatMap(({ groupSince, keptAt }) => (groupSince === undefined ? [] : keptAt + 1)),
      // A member still counts in the millisecond in which they leave.
      ...memberships.flatMap(({ since, until }) => (until === undefined ? since : [since, until + 1])),
    ];
  }

  function isOwn(id: string, studentId: string): boolean {
    const dates = activities.get(id)?.dates;
    const earlier = keptOf(id, studentId).flatMap((each) => (each.isOptional ? [] : each.assigneeIds));
    return (
      dates === undefined ||
      [everyoneElse, studentId, ...(sections.get(studentId) ?? []), ...earlier].some((each) =>
        dates.has(each),
      )
    );
  }

  /** When a change of their own sections gave the student the activity. Losing and regaining overdue work doesn't count. */
  function ownSince(id: string, studentId: string): number {
    const allKept = keptOf(id, studentId);
    const lost = allKept.findIndex(({ wasOverdue }) => wasOverdue);
    return Math.max(0, ...allKept.slice(0, lost < 0 ? undefined : lost).map(({ since }) => since));
  }

  function since(id: string, studentId: string): number {
    if (!activities.has(id)) return 0;
    const members = membersWith(id, studentId);
    const required = members.filter((each) => isOwn(id, each));
    if (required.length === 0) {
      const isOptional = members.some((each) => keptOf(id, each).some((change) => change.isOptional));
      return isOptional ? Infinity : ownSince(id, studentId);
    }
    if (keptOf(id, studentId).some(({ wasOverdue }) => wasOverdue)) return ownSince(id, studentId);
    const joinedAt = (memberId: string) => activities.get(id)?.teams?.get(studentId)?.get(memberId) ?? 0;
    // Work that they have through another member is theirs since both have been in the group.
    const togetherSince = (each: string) =>
      each === studentId
        ? 0
        : Math.max(joinedAt(each), joinedAt(studentId), lastMerge(id, each)?.groupSince ?? 0);
    return Math.min(...required.map((each) => Math.max(ownSince(id, each), togetherSince(each))));
  }

  const isFor = (id: string, ownerId: string) => of(id, ownerId).length > 0;
  const all: Assigned["all"] = (id, isWanted = () => true) =>
    activities
      .get(id)
      ?.dates.entries()
      .flatMap(([each, own]) => (each === everyoneElse || isWanted({ id: each }) ? [own] : []))
      .toArray() ?? forEveryone;
  return {
    ids: new Set(activities.keys()),
    ownerIds() {
      const others = activities
        .values()
        .flatMap(({ namedIds, teams }) => [...namedIds, ...(teams?.keys() ?? [])]);
      return [...new Set([...sections.keys(), ...kept.keys(), ...others])];
    },
    isFor,
    hiddenFrom: (studentId) => [...activities.keys()].filter((id) => !isFor(id, studentId)),
    of,
    all,
    datesOf: (id, ownerId, activity) => decideDates(activity, of(id, ownerId)),
    allDates: (id, activity) => all(id).map((own) => decideDates(activity, [own])),
    assigneeIds,
    sharedAssigneeIds,
    groupSetId: (id) => activities.get(id)?.groupSetId ?? null,
    isOwn,
    throughMember,
    ofAt,
    changeTimes,
    since,
  };
}
