/** Common questions about who activities are for. */

import type { DueDate } from "#contributions/notifications.ts";
import type { Viewing } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { changedBy } from "#kernel/declare/actor.ts";
import { teaches } from "../access/course-access.ts";
import { loadAccessByCourse } from "../access/load-course-access.ts";
import { studentIdsOf } from "../members/students.ts";
import { loadAssigned } from "./assigned.ts";
import type { AssignTables } from "./tables.ts";

type Reader = Omit<Viewing, "now">;

/** The ids of what is only for other students in these courses. People who teach see everything. */
export async function notAssignedTo(
  { database, actor }: Reader,
  courseIds: readonly string[],
): Promise<string[]> {
  const personId = changedBy(actor);
  const hiddenIn = async (ids: readonly string[]) =>
    (await loadAssigned(database, ids, [personId])).hiddenFrom(personId);
  const hidden = await hiddenIn(courseIds);
  if (hidden.length === 0) return hidden;
  const accessByCourse = await loadAccessByCourse(database, actor, courseIds);
  const untaught = [...accessByCourse].flatMap(([id, access]) => (teaches(access) ? [] : id));
  return untaught.length === accessByCourse.size ? hidden : hiddenIn(untaught);
}

/** Leaves out the rows or things that are only for other students. */
export async function onlyAssigned<
  Thing extends { readonly id: string } & ({ readonly courseId: string } | { readonly course_id: string }),
>(reader: Reader, things: readonly Thing[]): Promise<Thing[]> {
  const hidden = new Set(
    await notAssignedTo(
      reader,
      things.map((each) => ("courseId" in each ? each.courseId : each.course_id)),
    ),
  );
  return things.filter(({ id }) => !hidden.has(id));
}

/** The current students that an activity is for. */
export async function assignedStudents(
  database: Database,
  courseId: string,
  id: string,
): Promise<Set<string>> {
  const assigned = await loadAssigned(database, [courseId]);
  return new Set(
    [...(await studentIdsOf(database, courseId))].filter((studentId) => assigned.isFor(id, studentId)),
  );
}

/** The deadlines of assignees in all courses after `from` and up to `to`, for reminders. */
export async function assignedDeadlines(
  database: Database,
  column: "due_at" | "closes_at",
  { from, to }: { readonly from: number; readonly to: number },
): Promise<DueDate[]> {
  return tablesOf<AssignTables>(database)
    .selectFrom("assignees")
    .select(({ ref }) => ["activity_id as id", "course_id as courseId", ref(column).$notNull().as("dueAt")])
    .distinct()
    .where(column, ">", from)
    .where(column, "<=", to)
    .orderBy(column)
    .execute();
}
