/** When assignments are due for one person, including extensions. For emails and notifications. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { courseTimeZone, groupsOfPersonAnywhere } from "#slices/courses/api.ts";
import type { AssignmentsTables } from "../tables.ts";
import { loadDeadlines } from "./extensions.ts";

export interface DueFor {
  /** Milliseconds UTC. */
  readonly at: number;
  /** The time zone of the course. */
  readonly timeZone: string;
}

/** By the assignment's id. Assignments without a due date are missing. */
export async function dueFor(
  database: Database,
  personId: string,
  assignmentIds: readonly string[],
): Promise<ReadonlyMap<string, DueFor>> {
  if (assignmentIds.length === 0) return new Map();
  const db = tablesOf<AssignmentsTables>(database);
  const rows = await db.selectFrom("assignments").selectAll().where("id", "in", assignmentIds).execute();
  const groups = await groupsOfPersonAnywhere(database, personId);
  const deadlineOf = await loadDeadlines(db, rows, [personId, ...groups.values()]);
  const zones = new Map<string, string>();
  for (const { course_id } of rows)
    if (!zones.has(course_id)) zones.set(course_id, await courseTimeZone(database, course_id));
  return new Map(
    rows.flatMap((row) => {
      const owner = row.group_set_id === null ? personId : groups.get(row.group_set_id);
      const { dueAt } = deadlineOf(row, owner ?? personId).dates;
      return dueAt === null ? [] : [[row.id, { at: dueAt, timeZone: zones.get(row.course_id) ?? "UTC" }]];
    }),
  );
}
