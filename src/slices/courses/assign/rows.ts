/** Loads the rows from which `loadAssigned` decides who activities are for. */

import type { Dates } from "#contributions/assigned.ts";
import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { sectionIdsByPerson } from "../sections/sections-of-people.ts";
import type { CoursesTables } from "../tables.ts";
import { noDates } from "./dates.ts";
import type { AssigneesTable, KeptActivity } from "./tables.ts";

/** Represents all students that no assignee covers. */
export const everyoneElse = "";

export const datesOfAssignee = (row: AssigneesTable): Dates => ({
  opensAt: row.opens_at,
  dueAt: row.due_at,
  closesAt: row.closes_at,
});

/** Someone's time in a group. A current member has no `until`. */
export interface Membership {
  readonly group_id: string;
  readonly person_id: string;
  readonly since: number;
  readonly until?: number;
}

interface Activity {
  readonly courseId: string;
  readonly groupSetId: string | null;
  /** By assignee. */
  readonly dates: ReadonlyMap<string, Dates>;
  /** The students among the assignees. */
  readonly namedIds: readonly string[];
  /** For group work: the members of each group and when they joined it, by the group's id and by each member's. */
  readonly teams: ReadonlyMap<string, ReadonlyMap<string, number>> | undefined;
  /** For group work: the current and former members of each group, by the group's id. */
  readonly memberships: ReadonlyMap<string, readonly Membership[]> | undefined;
}

type Groups = Pick<Activity, "teams" | "memberships">;
const noGroups: Groups = { teams: undefined, memberships: undefined };

/** The activities of these courses that have assignees, by their ids. */
export const loadActivities = oncePerSnapshot(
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
    const groups = new Map<string | null, Groups>();
    for (const setId of new Set(rows.flatMap((row) => row.group_set_id ?? [])))
      groups.set(setId, await loadGroups(database, setId));
    return new Map(
      rows.map((row) => {
        const own = assignees.get(row.id) ?? [];
        const dates = new Map(own.map((each) => [each.assignee_id, datesOfAssignee(each)]));
        if (row.everyone_else) dates.set(everyoneElse, noDates);
        const namedIds = own.flatMap(({ kind, assignee_id }) => (kind === "student" ? assignee_id : []));
        return [
          row.id,
          {
            courseId: row.course_id,
            groupSetId: row.group_set_id,
            dates,
            namedIds,
            ...(groups.get(row.group_set_id) ?? noGroups),
          },
        ];
      }),
    );
  },
);

async function loadGroups(database: Database, groupSetId: string): Promise<Groups> {
  const db = tablesOf<CoursesTables>(database);
  const former = await db
    .selectFrom("former_group_members")
    .select(["group_id", "person_id", "since", "until"])
    .where(
      "group_id",
      "in",
      db.selectFrom("course_groups").select("id").where("group_set_id", "=", groupSetId),
    )
    .execute();
  const rows = await db
    .selectFrom("group_members")
    .select(["group_id", "person_id", "since"])
    .where("group_set_id", "=", groupSetId)
    .orderBy("person_id")
    .execute();
  const teams = new Map(
    [...Map.groupBy(rows, (row) => row.group_id)].flatMap(([groupId, members]) => {
      const joinedAt = new Map(members.map((row) => [row.person_id, row.since]));
      return [groupId, ...joinedAt.keys()].map((id) => [id, joinedAt] as const);
    }),
  );
  return { teams, memberships: Map.groupBy<string, Membership>([...rows, ...former], (row) => row.group_id) };
}

/** Each student's sections, their `changes` of sections and groups, oldest first, and what they have `kept` from those, by activity. */
export async function loadStudents(
  database: Database,
  courseIds: readonly string[],
  studentIds?: readonly string[],
) {
  const db = tablesOf<CoursesTables>(database);
  let query = db.selectFrom("kept_activities").selectAll().where("course_id", "in", courseIds);
  if (studentIds !== undefined) query = query.where("student_id", "in", studentIds);
  const isEmpty = courseIds.length === 0 || studentIds?.length === 0;
  const changes = Map.groupBy(isEmpty ? [] : await query.orderBy("id").execute(), (row) => row.student_id);
  const kept = new Map<string, Map<string, (KeptActivity & { readonly keptAt: number })[]>>();
  for (const [studentId, rows] of changes) {
    const activities = rows.flatMap((row) =>
      row.activities.map((each) => ({ ...each, keptAt: row.changed_at ?? 0 })),
    );
    kept.set(
      studentId,
      Map.groupBy(activities, ({ id }) => id),
    );
  }
  return { sections: await sectionIdsByPerson(db, courseIds, studentIds), kept, changes };
}
