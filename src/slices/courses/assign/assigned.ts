/** Who activities are for. A course where everything is for everyone costs one query, which the whole class shares. */

import type { Assigned, Dates } from "#contributions/assigned.ts";
import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { sectionIdsByPerson } from "../sections/sections-of-people.ts";
import type { CoursesTables } from "../tables.ts";
import { decideDates, noDates } from "./dates.ts";
import type { AssigneesTable, KeptActivity } from "./tables.ts";

/** Represents all students that no assignee covers. */
export const everyoneElse = "";
const forEveryone = [noDates];

export const datesOfAssignee = (row: AssigneesTable): Dates => ({
  opensAt: row.opens_at,
  dueAt: row.due_at,
  closesAt: row.closes_at,
});

/** Also says why an activity is for someone, which decides what they keep after a change. */
export interface AssignedWithReasons extends Assigned {
  /** The assignees that cover a student, without those of their group. */
  assigneeIds(id: string, studentId: string): string[];
  /** The assignees whose dates the owner has, including those of their group. */
  sharedAssigneeIds(id: string, ownerId: string): string[];
  /** Whether the student has to do the activity even without their group. */
  isOwn(id: string, studentId: string): boolean;
}

/** Loads who the activities of these courses are for. With `studentIds`, the result can only answer for those students and for groups. */
export async function loadAssigned(
  database: Database,
  courseIds: readonly string[],
  studentIds?: readonly string[],
): Promise<AssignedWithReasons> {
  const activities = await loadActivities(database, courseIds);
  const hasGroups = activities.values().some(({ teams }) => teams !== undefined);
  const { sections, kept } = await loadStudents(
    database,
    [...new Set(activities.values().map(({ courseId }) => courseId))],
    hasGroups ? undefined : studentIds,
  );
  const keptOf = (id: string, studentId: string) =>
    (kept.get(studentId)?.get(id) ?? []).filter(
      ({ groupId }) => groupId === undefined || activities.get(id)?.teams?.get(groupId)?.has(studentId),
    );

  function assigneeIds(id: string, studentId: string): string[] {
    const dates = activities.get(id)?.dates;
    if (dates === undefined) return [everyoneElse];
    if (dates.has(studentId)) return [studentId];
    const isStarted = keptOf(id, studentId).some(
      (each) => each.isStarted && each.assigneeIds.some((old) => dates.has(old)),
    );
    const current = isStarted ? [] : (sections.get(studentId) ?? []);
    const earlier = keptOf(id, studentId).flatMap((each) => (each.isOptional ? [] : each.assigneeIds));
    const optional = keptOf(id, studentId).flatMap((each) => (each.isOptional ? each.assigneeIds : []));
    const hasDates = (each: string) => Object.values(dates.get(each) ?? noDates).some((at) => at !== null);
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
    const changes = keptOf(id, studentId);
    const lost = changes.findIndex(({ wasOverdue }) => wasOverdue);
    return Math.max(0, ...changes.slice(0, lost < 0 ? undefined : lost).map(({ since }) => since));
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
      each === studentId ? 0 : Math.max(joinedAt(each), joinedAt(studentId));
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
    isOwn,
    since,
  };
}

interface Activity {
  readonly courseId: string;
  /** By assignee. */
  readonly dates: ReadonlyMap<string, Dates>;
  /** The students among the assignees. */
  readonly namedIds: readonly string[];
  /** For group work: the members of each group and when they joined it, by the group's id and by each member's. */
  readonly teams: ReadonlyMap<string, ReadonlyMap<string, number>> | undefined;
}

const loadActivities = oncePerSnapshot(
  async (database, courseIds: readonly string[]): Promise<ReadonlyMap<string, Activity>> => {
    if (courseIds.length === 0) return new Map();
    const db = tablesOf<CoursesTables>(database);
    const ids = [...new Set(courseIds)].sort();
    const rows = await db
      .selectFrom("assigned_activities")
      .selectAll()
      .where("course_id", "in", ids)
      .execute();
    if (rows.length === 0) return new Map();
    const assignees = Map.groupBy(
      await db.selectFrom("assignees").selectAll().where("course_id", "in", ids).execute(),
      (row) => row.activity_id,
    );
    const teams = new Map<string | null, Activity["teams"]>();
    for (const setId of new Set(rows.flatMap((row) => row.group_set_id ?? [])))
      teams.set(setId, await loadTeams(database, setId));
    return new Map(
      rows.map((row) => {
        const own = assignees.get(row.id) ?? [];
        const dates = new Map(own.map((each) => [each.assignee_id, datesOfAssignee(each)]));
        if (row.everyone_else) dates.set(everyoneElse, noDates);
        const namedIds = own.flatMap(({ kind, assignee_id }) => (kind === "student" ? assignee_id : []));
        return [row.id, { courseId: row.course_id, dates, namedIds, teams: teams.get(row.group_set_id) }];
      }),
    );
  },
);

async function loadTeams(database: Database, groupSetId: string): Promise<Activity["teams"]> {
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("group_members")
    .select(["group_id", "person_id", "since"])
    .where("group_set_id", "=", groupSetId)
    .orderBy("person_id")
    .execute();
  return new Map(
    [...Map.groupBy(rows, (row) => row.group_id)].flatMap(([groupId, members]) => {
      const joinedAt = new Map(members.map((row) => [row.person_id, row.since]));
      return [groupId, ...joinedAt.keys()].map((id) => [id, joinedAt] as const);
    }),
  );
}

/** Each student's sections, and what they have kept from earlier ones, by activity. */
async function loadStudents(
  database: Database,
  courseIds: readonly string[],
  studentIds?: readonly string[],
) {
  const db = tablesOf<CoursesTables>(database);
  let changes = db.selectFrom("kept_activities").selectAll().where("course_id", "in", courseIds);
  if (studentIds !== undefined) changes = changes.where("student_id", "in", studentIds);
  const isEmpty = courseIds.length === 0 || studentIds?.length === 0;
  const kept = new Map<string, Map<string, KeptActivity[]>>();
  for (const [studentId, rows] of Map.groupBy(
    isEmpty ? [] : await changes.orderBy("id").execute(),
    (row) => row.student_id,
  )) {
    const activities = rows.flatMap((row) => row.activities);
    kept.set(
      studentId,
      Map.groupBy(activities, ({ id }) => id),
    );
  }
  return { sections: await sectionIdsByPerson(db, courseIds, studentIds), kept };
}
