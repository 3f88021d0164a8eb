/** Loads the rows from which `loadAssigned` decides who activities are for. */

import type { Dates } from "#contributions/assigned.ts";
import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { membersBySet } from "../groups/groups-of-people.ts";
import type { CoursesTables } from "../tables.ts";
import { noDates } from "./dates.ts";
import type { AssigneesTable } from "./tables.ts";

/** Represents all students that no assignee covers. */
export const everyoneElse = "";

export const datesOfAssignee = (row: AssigneesTable): Dates => ({
  opensAt: row.opens_at,
  dueAt: row.due_at,
  closesAt: row.closes_at,
});

interface Activity {
  readonly courseId: string;
  readonly groupSetId: string | null;
  /** By assignee. */
  readonly dates: ReadonlyMap<string, Dates>;
  /** The students among the assignees. */
  readonly namedIds: readonly string[];
  readonly groups: Groups;
}

/** The groups that share an activity. Both are empty unless it's group work. */
interface Groups {
  readonly membersByGroup: ReadonlyMap<string, readonly string[]>;
  readonly groupByMember: ReadonlyMap<string, string>;
}

const noGroups: Groups = { membersByGroup: new Map(), groupByMember: new Map() };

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
            groups: groups.get(row.group_set_id) ?? noGroups,
          },
        ];
      }),
    );
  },
);

async function loadGroups(database: Database, groupSetId: string): Promise<Groups> {
  const membersByGroup = await membersBySet(database, groupSetId);
  const members = [...membersByGroup].flatMap(([groupId, ids]) => ids.map((id) => [id, groupId] as const));
  return { membersByGroup, groupByMember: new Map(members) };
}
