/** How much someone may read of assignments from any courses, given their ids. */

import type { CourseAccess } from "#contributions/membership.ts";
import type { Viewing } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { changedBy, type InCourse, loadAccessByCourse, loadAssigned, teaches } from "#slices/courses/api.ts";
import { loadVisibility } from "#slices/materials/api.ts";
import { datedColumns, datesOf } from "../deadlines/extensions.ts";
import { type Visibility, visibilityOf } from "../policy.ts";
import type { AssignmentFacts } from "../submissions/work-states.ts";
import type { AssignmentsTable, AssignmentsTables } from "../tables.ts";

export interface SeenAssignment {
  readonly courseId: string;
  readonly title: string;
  readonly visibility: Exclude<Visibility, "nothing">;
}

/** The assignments that `actor` may know about, and how much of each they may read. */
export async function assignmentsSeenBy(
  database: Database,
  actor: Actor,
  { assignmentIds, now }: { readonly assignmentIds: readonly string[]; readonly now: number },
): Promise<ReadonlyMap<string, SeenAssignment>> {
  if (assignmentIds.length === 0) return new Map();
  const rows = await tablesOf<AssignmentsTables>(database)
    .selectFrom("assignments")
    .select([...datedColumns, "title", "published"])
    .where("id", "in", assignmentIds)
    .execute();
  const accessByCourse = await loadAccessByCourse(
    database,
    actor,
    rows.map((row) => row.course_id),
  );
  const isVisible = await loadVisibility(database, rows);
  const personId = changedBy(actor);
  const assigned = await loadAssigned(database, [...accessByCourse.keys()], [personId]);
  return new Map(
    rows.flatMap((row) => {
      const access = accessByCourse.get(row.course_id) ?? { kind: "outsider" };
      const own = assigned.of(row.id, personId);
      const visibility = visibilityOf(
        access,
        { ...datesOf(row, own), published: isVisible(row) && own.length > 0 },
        now,
      );
      return visibility === "nothing"
        ? []
        : [[row.id, { courseId: row.course_id, title: row.title, visibility }]];
    }),
  );
}

/** What a student can't read in these courses: tasks that are hidden or not open yet, and any activity that is for others. */
export async function hiddenTaskIds(
  { database, actor, now }: Viewing,
  courseIds: readonly string[],
): Promise<string[]> {
  if (courseIds.length === 0) return [];
  const rows = await tablesOf<AssignmentsTables>(database)
    .selectFrom("assignments")
    .select([...datedColumns, "published"])
    .where("course_id", "in", courseIds)
    .execute();
  const isVisible = await loadVisibility(database, rows);
  const personId = changedBy(actor);
  const assigned = await loadAssigned(database, courseIds, [personId]);
  const unread = rows.filter(
    (row) => !isVisible(row) || now < (datesOf(row, assigned.of(row.id, personId)).availableFrom ?? 0),
  );
  return [...unread.map(({ id }) => id), ...assigned.hiddenFrom(personId)];
}

/** Returns a function that gives a course's assignments the dates that the actor was assigned. Staff see the assignments' own. */
export async function asAssignedTo(
  { database, actor }: Omit<Viewing, "now">,
  { courseId, access }: InCourse,
) {
  const personId = changedBy(actor);
  const assigned = await loadAssigned(database, teaches(access) ? [] : [courseId], [personId]);
  return <Row extends AssignmentFacts>(row: Row): Row => {
    const { availableFrom, dueAt, untilAt } = datesOf(row, assigned.of(row.id, personId));
    return {
      ...row,
      available_from: availableFrom,
      due_at: dueAt,
      due_key: dueAt ?? row.due_key,
      until_at: untilAt,
    };
  };
}

/** How much someone may read of an assignment that `asAssignedTo` returned. */
export function visibilityOfRow(
  access: CourseAccess,
  row: Pick<AssignmentsTable, "published" | "available_from">,
  now: number,
): Visibility {
  return visibilityOf(access, { published: row.published, availableFrom: row.available_from }, now);
}
