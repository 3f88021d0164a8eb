/** How much someone may read of assignments from any courses, given their ids. */

import { hasCome, type Time } from "#base/time.ts";
import type { CourseAccess } from "#contributions/membership.ts";
import type { Viewing } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import { activitiesByIds, allActivitiesIn, commonDates, loadVisibility } from "#slices/activities/api.ts";
import { changedBy, type InCourse, loadAccessByCourse, loadAssigned, teaches } from "#slices/courses/api.ts";
import { type Visibility, visibilityOf } from "../policy.ts";
import type { AssignmentsTable } from "../tables.ts";

export interface SeenAssignment {
  readonly courseId: string;
  readonly title: string;
  readonly visibility: Exclude<Visibility, "nothing">;
}

/** The assignments that `actor` may know about, and how much of each they may read. */
export async function assignmentsSeenBy(
  database: Database,
  actor: Actor,
  { assignmentIds, now }: { readonly assignmentIds: readonly string[]; readonly now: Time },
): Promise<ReadonlyMap<string, SeenAssignment>> {
  if (assignmentIds.length === 0) return new Map();
  const rows = await activitiesByIds(database, assignmentIds, "assignment");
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
        {
          availableFrom: assigned.datesOf(row.id, personId, commonDates(row)).opensAt,
          published: isVisible(row) && own.length > 0,
        },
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
  const rows = (await allActivitiesIn(database, courseIds)).filter(({ kind }) => kind === "assignment");
  const isVisible = await loadVisibility(database, rows);
  const personId = changedBy(actor);
  const assigned = await loadAssigned(database, courseIds, [personId]);
  const unread = rows.filter(
    (row) =>
      !isVisible(row) || !hasCome(assigned.datesOf(row.id, personId, commonDates(row)).opensAt ?? 0, now),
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
  return <Row extends ActivityRow>(row: Row): Row => {
    const { opensAt, dueAt, closesAt } = assigned.datesOf(row.id, personId, commonDates(row));
    return { ...row, opens_at: opensAt, due_at: dueAt, closes_at: closesAt };
  };
}

/** How much someone may read of an assignment that `asAssignedTo` returned. */
export function visibilityOfRow(
  access: CourseAccess,
  row: Pick<AssignmentsTable, "published" | "opens_at">,
  now: Time,
): Visibility {
  return visibilityOf(access, { published: row.published, availableFrom: row.opens_at }, now);
}
