/** Which assignments a student can work on right now. The tutor and search follow their rules. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { type AttemptedWork, attemptedWork, groupsOfPerson } from "#slices/courses/api.ts";
import { visibleToStudents } from "#slices/materials/api.ts";
import { type AssignmentDates, windowAt } from "../deadlines/dates.ts";
import { datesOf, extensionKey, extensionsOf } from "../deadlines/extensions.ts";
import { assignmentSubject } from "../subjects.ts";
import type { AssignmentsTables } from "../tables.ts";
import { mayFollowGrade } from "./submitting.ts";
import { type AssignmentFacts, factColumns, ownStatesOf } from "./work-states.ts";

export const attemptedAssignments = attemptedWork({
  about: assignmentSubject,
  async inCourse(database, courseId) {
    const rows = await assignmentsIn(database, courseId).execute();
    return rows.map((row) => workOf(row, datesOf(row, undefined)));
  },
  /** Submitting doesn't end it, because students can withdraw their work or pass a solution on. A final grade does. */
  async open({ database, actor, now }, courseId) {
    const db = tablesOf<AssignmentsTables>(database);
    const { personId } = personOf(actor);
    const rows = await visibleToStudents(
      db,
      await assignmentsIn(db, courseId).select("instructions").execute(),
    );
    if (rows.length === 0) return [];
    const groups = await groupsOfPerson(db, courseId, personId);
    const ids = rows.map(({ id }) => id);
    const extensions = await extensionsOf(db, ids, [personId, ...groups.map(({ groupId }) => groupId)]);
    const states = await ownStatesOf(db, rows, { courseId, actor, now });
    return rows.flatMap((row) => {
      const owner = groups.find(({ groupSetId }) => groupSetId === row.group_set_id)?.groupId ?? personId;
      const extension = extensions.get(extensionKey(row.id, owner));
      const dates = datesOf(row, extension);
      const isFinal = states.get(row.id)?.state === "graded" && !mayFollowGrade(row, extension);
      const isOpen = ["open", "late"].includes(windowAt(dates, now)) && !isFinal;
      return isOpen ? [{ ...workOf(row, dates), loadText: async () => row.instructions }] : [];
    });
  },
});

function assignmentsIn(database: Database, courseId: string) {
  return tablesOf<AssignmentsTables>(database)
    .selectFrom("assignments")
    .select(factColumns)
    .where("course_id", "=", courseId)
    .orderBy("due_key")
    .orderBy("id");
}

function workOf(row: AssignmentFacts, { dueAt, untilAt }: AssignmentDates): AttemptedWork {
  return { id: row.id, title: row.title, isGraded: row.points_max_hundredths > 0, endsAt: untilAt ?? dueAt };
}
