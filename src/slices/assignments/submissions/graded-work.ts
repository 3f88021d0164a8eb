/** Assignments as graded work, and which of them a student can work on right now. */

import { gradedWork, gradeKey } from "#contributions/grades.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { groupsOfPerson } from "#slices/courses/api.ts";
import { missingAfter, windowAt } from "../deadlines/dates.ts";
import { datesOf, loadDeadlines } from "../deadlines/extensions.ts";
import { gradableAssignment } from "../grading/gradable.ts";
import { hiddenAssignments } from "../grading/pseudonyms.ts";
import { gradesOfStudents } from "../grading/student-grades.ts";
import { gradesReleasedSince, waitingWork } from "../grading/waiting.ts";
import { assignmentSubject } from "../subjects.ts";
import type { AssignmentsTables } from "../tables.ts";
import { loadOwners } from "./group-work.ts";
import { mayFollowGrade } from "./submitting.ts";
import { draftsOf, factColumns, ownStatesOf } from "./work-states.ts";

export const gradedAssignments = gradedWork({
  about: assignmentSubject,
  gradableTask: gradableAssignment,
  gradingPath: (address) => `${assignmentSubject.path(address)}/submissions`,
  grades: gradesOfStudents,
  waiting: waitingWork,
  released: gradesReleasedSince,
  async inCourse(database, courseId) {
    const db = tablesOf<AssignmentsTables>(database);
    const anonymous = new Set(
      (await hiddenAssignments(db, courseId).execute()).map((row) => row.assignment_id),
    );
    const submitted = db.selectFrom("submissions").select("id").limit(1);
    return (await assignmentsIn(db, courseId).execute()).map((row) => ({
      id: row.id,
      title: row.title,
      hundredthsMax: row.points_max_hundredths,
      hasColumn: row.published,
      isDraft: !row.published,
      hidesNames: anonymous.has(row.id),
      opensAt: row.available_from,
      dueAt: row.due_at,
      closesAt: row.until_at,
      missingAfter: missingAfter(datesOf(row)),
      isStarted: async () => (await submitted.where("assignment_id", "=", row.id).execute()).length > 0,
    }));
  },
  async started(database, { courseId, studentIds }) {
    const db = tablesOf<AssignmentsTables>(database);
    const rows = await assignmentsIn(db, courseId).execute();
    const { groupIds, ownerKeyOf } = await loadOwners(db, rows);
    const drafts = await draftsOf(
      db,
      rows.map(({ id }) => id),
      [...studentIds, ...groupIds],
    );
    return rows.flatMap((row) =>
      studentIds
        .filter((each) => drafts.has(gradeKey(row.id, ownerKeyOf(row, each) ?? each)))
        .map((each) => gradeKey(row.id, each)),
    );
  },
  /** Submitting doesn't end it, because students can withdraw their work or pass a solution on. A final grade does. */
  async openTo({ database, actor, now }, courseId) {
    const db = tablesOf<AssignmentsTables>(database);
    const { personId } = personOf(actor);
    const rows = await assignmentsIn(db, courseId).select("instructions").execute();
    const groups = await groupsOfPerson(db, courseId, personId);
    const deadlineOf = await loadDeadlines(db, rows, [personId, ...groups.map(({ groupId }) => groupId)]);
    const states = await ownStatesOf(db, rows, { courseId, actor, now });
    return rows.flatMap((row) => {
      const owner = groups.find(({ groupSetId }) => groupSetId === row.group_set_id)?.groupId ?? personId;
      const { dates, extension } = deadlineOf(row, owner);
      const isFinal = states.get(row.id)?.state === "graded" && !mayFollowGrade(row, extension);
      const isOpen = ["open", "late"].includes(windowAt(dates, now)) && !isFinal;
      return isOpen
        ? [{ id: row.id, endsAt: dates.untilAt ?? dates.dueAt, loadText: async () => row.instructions }]
        : [];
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
