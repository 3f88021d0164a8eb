/** How 0.5 replayed former sections and groups to find whose dates a student or group had. */

import { z } from "zod";
import type { Dates } from "#contributions/assigned.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { noDates } from "#slices/courses/assign/dates.ts";
import { everyoneElse, loadActivities } from "#slices/courses/assign/rows.ts";
import { sectionIdsByPerson } from "#slices/courses/sections/sections-of-people.ts";
import type { CoursesTables } from "#slices/courses/tables.ts";

const ids = z.array(z.string());

/** An entry of `kept_activities`. */
const KeptActivity = z.object({
  id: z.string(),
  assigneeIds: ids,
  isStarted: z.boolean().optional(),
  isOptional: z.boolean().optional(),
  wasOverdue: z.boolean().optional(),
  groupId: z.string().optional(),
  sectionIds: ids.optional(),
  since: z.number(),
  until: z.number().optional(),
  groupSince: z.number().optional(),
});
type KeptActivity = z.output<typeof KeptActivity>;

/** The rows of `kept_activities`, oldest first. */
export const Changes = z.array(
  z.object({
    ownerId: z.string(),
    at: z.number(),
    sectionIdsBefore: ids.nullable(),
    kept: z.array(KeptActivity),
  }),
);

/** Someone's time in a group. A current member has no `until`. */
interface Membership {
  readonly group_set_id: string;
  readonly group_id: string;
  readonly person_id: string;
  readonly since: number;
  readonly until?: number;
}

export async function loadOldAssigned(database: Database, courseId: string, all: z.output<typeof Changes>) {
  const db = tablesOf<CoursesTables>(database);
  const setIds = db.selectFrom("group_sets").select("id").where("course_id", "=", courseId);
  const current = await db
    .selectFrom("group_members")
    .selectAll()
    .where("group_set_id", "in", setIds)
    .execute();
  const former = await db
    .selectFrom("former_group_members")
    .selectAll()
    .where("group_set_id", "in", setIds)
    .execute();
  const activities = new Map(
    (await loadActivities(database, [courseId])).entries().map(([id, { dates, groupSetId }]) => {
      const isInSet = (row: Membership) => row.group_set_id === groupSetId;
      const teams = [...Map.groupBy(current.filter(isInSet), (row) => row.group_id)].flatMap(
        ([groupId, members]) => {
          const joinedAt = new Map(members.map((row) => [row.person_id, row.since]));
          return [groupId, ...joinedAt.keys()].map((each) => [each, joinedAt] as const);
        },
      );
      const memberships = Map.groupBy<string, Membership>(
        [...current, ...former].filter(isInSet),
        (row) => row.group_id,
      );
      return [id, { dates, teams: new Map(teams), memberships }] as const;
    }),
  );
  const sections = await sectionIdsByPerson(database, [courseId]);
  const changes = Map.groupBy(all, (row) => row.ownerId);
  const kept = new Map(
    changes.entries().map(([ownerId, rows]) => {
      const entries = rows.flatMap((row) => row.kept.map((each) => ({ ...each, keptAt: row.at })));
      return [ownerId, Map.groupBy(entries, ({ id }) => id)] as const;
    }),
  );
  const keptOf = (id: string, studentId: string, at = Infinity) =>
    (kept.get(studentId)?.get(id) ?? []).filter(
      ({ groupId, keptAt, until = Infinity }) =>
        keptAt <= at &&
        at <= until &&
        (groupId === undefined || activities.get(id)?.teams.get(groupId)?.has(studentId)),
    );
  const lastMerge = (id: string, studentId: string) =>
    keptOf(id, studentId).findLast(({ groupSince }) => groupSince !== undefined);
  const sectionsAt = (studentId: string, at: number) =>
    changes.get(studentId)?.find((row) => row.sectionIdsBefore !== null && row.at > at)?.sectionIdsBefore ??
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
    const inSections = allKept.some(wasStarted) ? [] : sectionsAt(studentId, at);
    const earlier = allKept.flatMap((each) => (each.isOptional ? [] : each.assigneeIds));
    const optional = allKept.flatMap((each) => (each.isOptional ? each.assigneeIds : []));
    const hasDates = (each: string) =>
      Object.values(dates.get(each) ?? noDates).some((date) => date !== null);
    // Sections with dates win over sections without. Otherwise a lecture section that is listed without dates would cancel the
    // dates of all its labs.
    const deciding = [...inSections, ...earlier].some(hasDates) ? inSections.filter(hasDates) : inSections;
    const own = [...deciding, ...earlier].filter((each) => dates.has(each));
    return [...new Set([...(own.length === 0 ? [everyoneElse] : own), ...optional])].filter((each) =>
      dates.has(each),
    );
  }

  const membersWith = (id: string, ownerId: string) => [
    ...(activities.get(id)?.teams.get(ownerId)?.keys() ?? [ownerId]),
  ];

  function sharedAssigneeIds(id: string, ownerId: string): string[] {
    const members = membersWith(id, ownerId);
    // A group keeps the dates of its former members, so that its submissions don't become late.
    const former = members.includes(ownerId) ? [] : keptOf(id, ownerId).flatMap((each) => each.assigneeIds);
    return [...new Set([...members.flatMap((studentId) => assigneeIds(id, studentId)), ...former])];
  }

  const throughMember = (id: string, memberId: string, at: number) =>
    at <= (lastMerge(id, memberId)?.keptAt ?? -1) ? [] : assigneeIds(id, memberId, at);

  function ofAt(id: string, ownerId: string, at: number): readonly Dates[] {
    const activity = activities.get(id);
    if (activity === undefined) return [noDates];
    const memberships = activity.memberships.get(ownerId);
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
    const memberships = activities.get(id)?.memberships.get(ownerId) ?? [];
    const rows = [ownerId, ...memberships.map((row) => row.person_id)].flatMap(
      (each) => changes.get(each) ?? [],
    );
    const own = kept.get(ownerId)?.get(id) ?? [];
    return [
      ...rows.map((row) => row.at),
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
    const joinedAt = (memberId: string) => activities.get(id)?.teams.get(studentId)?.get(memberId) ?? 0;
    // Work that they have through another member is theirs since both have been in the group.
    const togetherSince = (each: string) =>
      each === studentId
        ? 0
        : Math.max(joinedAt(each), joinedAt(studentId), lastMerge(id, each)?.groupSince ?? 0);
    return Math.min(...required.map((each) => Math.max(ownSince(id, each), togetherSince(each))));
  }

  const keptSections = (id: string, studentId: string) =>
    kept
      .get(studentId)
      ?.get(id)
      ?.findLast(({ sectionIds }) => sectionIds !== undefined)?.sectionIds;
  return { current, former, sharedAssigneeIds, ofAt, changeTimes, since, keptSections };
}

export type OldAssigned = Awaited<ReturnType<typeof loadOldAssigned>>;
