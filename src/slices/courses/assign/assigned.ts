/** Who activities are for. A course where everything is for everyone costs one query, which the whole class shares. */

import type { Assigned, Dates } from "#contributions/assigned.ts";
import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { membersBySet } from "../groups/groups-of-people.ts";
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

/** Loads who the activities of these courses are for. With `studentIds`, the result can only answer for those students and for groups. */
export async function loadAssigned(
  database: Database,
  courseIds: readonly string[],
  studentIds?: readonly string[],
): Promise<Assigned> {
  const activities = await loadActivities(database, courseIds);
  const hasGroups = activities.values().some(({ teams }) => teams !== undefined);
  const { sections, kept } = await loadStudents(
    database,
    [...new Set(activities.values().map(({ courseId }) => courseId))],
    hasGroups ? undefined : studentIds,
  );
  const keptOf = (id: string, studentId: string) => kept.get(studentId)?.get(id) ?? [];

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

  function of(id: string, ownerId: string): readonly Dates[] {
    const activity = activities.get(id);
    if (activity === undefined) return forEveryone;
    return (activity.teams?.get(ownerId) ?? [ownerId])
      .flatMap((studentId) => assigneeIds(id, studentId))
      .flatMap((assigneeId) => activity.dates.get(assigneeId) ?? []);
  }

  /** Whether the student, or the whole group, only has the activity because someone kept it as optional. */
  function isOptional(id: string, ownerId: string): boolean {
    const activity = activities.get(id);
    const members = activity?.teams?.get(ownerId) ?? [ownerId];
    if (
      activity === undefined ||
      !members.some((each) => keptOf(id, each).some((change) => change.isOptional))
    )
      return false;
    const required = members.flatMap((each) => [
      each,
      ...(sections.get(each) ?? []),
      ...keptOf(id, each).flatMap((change) => (change.isOptional ? [] : change.assigneeIds)),
    ]);
    return ![everyoneElse, ...required].some((each) => activity.dates.has(each));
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
    since(id, studentId) {
      if (isOptional(id, studentId)) return Infinity;
      const changes = keptOf(id, studentId);
      const lost = changes.findIndex(({ wasOverdue }) => wasOverdue);
      return Math.max(0, ...changes.slice(0, lost < 0 ? undefined : lost).map(({ since }) => since));
    },
  };
}

interface Activity {
  readonly courseId: string;
  /** By assignee. */
  readonly dates: ReadonlyMap<string, Dates>;
  /** The students among the assignees. */
  readonly namedIds: readonly string[];
  /** For group work: the members of each group, by its id and by each of theirs. */
  readonly teams: ReadonlyMap<string, readonly string[]> | undefined;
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
    for (const setId of new Set(rows.flatMap((row) => row.group_set_id ?? []))) {
      const groups = [...(await membersBySet(db, setId))];
      teams.set(
        setId,
        new Map(groups.flatMap(([groupId, members]) => [groupId, ...members].map((id) => [id, members]))),
      );
    }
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
