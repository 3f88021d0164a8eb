/** The dates of assignments in a period, as they apply to one person. For calendars. */

import type { CalendarQuestion, DatedThing } from "#contributions/calendar.ts";
import { tablesOf } from "#engines/store/port.ts";
import { groupsOfPersonAnywhere, loadCalendarDates } from "#slices/courses/api.ts";
import { loadVisibility } from "#slices/materials/api.ts";
import { activityOf } from "./assignment/settings.ts";
import { datesOf, loadDeadlines } from "./deadlines/extensions.ts";
import { decideSee } from "./policy.ts";
import { factColumns } from "./submissions/work-states.ts";
import type { AssignmentsTables } from "./tables.ts";

/** Assignments with a date between `from` and `to`, given the extensions of the person and their groups. */
export async function datedAssignments({
  database,
  actor,
  courses,
  from,
  to,
}: CalendarQuestion): Promise<DatedThing[]> {
  const personId = actor.kind === "person" ? actor.personId : "";
  const groupIds = await groupsOfPersonAnywhere(database, personId);
  const db = tablesOf<AssignmentsTables>(database);
  const ownerKeys = [personId, ...groupIds.values()];
  const rows = await db
    .selectFrom("assignments")
    .select(factColumns)
    .where(
      "course_id",
      "in",
      courses.map(({ courseId }) => courseId),
    )
    .orderBy("due_key")
    .orderBy("id")
    .execute();
  const attending = new Map(courses.map((course) => [course.courseId, course]));
  const isVisible = await loadVisibility(database, rows);
  const seen = rows.filter((row) => {
    const access = attending.get(row.course_id)?.access ?? { kind: "outsider" };
    return decideSee(access, { published: isVisible(row) }).allowed;
  });
  const deadlineOf = await loadDeadlines(db, seen, ownerKeys);
  const assignedOf = await loadCalendarDates({ database, actor, courses });
  return seen
    .flatMap((row) => assignedOf(row, activityOf(row).dates).map((assigned) => ({ row, assigned })))
    .map(({ row, assigned }) => {
      const owner = row.group_set_id === null ? personId : groupIds.get(row.group_set_id);
      const extension =
        owner === undefined || attending.get(row.course_id)?.teaches === true
          ? undefined
          : deadlineOf(row, owner).extension;
      const { availableFrom, dueAt, untilAt } = datesOf(row, assigned, extension);
      return {
        id: row.id,
        courseId: row.course_id,
        title: row.title,
        isDraft: !row.published,
        // The closing date only gets its own item if it isn't the due date.
        dates: { available: availableFrom, due: dueAt, until: untilAt === dueAt ? null : untilAt },
        version: row.version,
        updatedAt: Math.max(row.updated_at, extension?.updated_at ?? 0),
      };
    })
    .filter(({ dates }) => Object.values(dates).some((at) => at !== null && at >= from && at < to));
}
