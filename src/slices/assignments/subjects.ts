/** Where assignments and submissions are shown, and who sees them. */

import type { SeenSubject, Subject } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { activitiesByIds, activitySubject } from "#slices/activities/api.ts";
import { loadCourseAccess, splitByVisibleStudents, teaches } from "#slices/courses/api.ts";
import { assignmentsSeenBy } from "./assignment/seen-assignments.ts";
import type { AssignmentsTables } from "./tables.ts";

export const assignmentSubject = activitySubject(
  "assignment",
  ({ courseId, id }) => `/courses/${courseId}/assignments/${id}`,
);

/** A submission for the people who grade it. It has its assignment's title, because the student may be hidden. */
export const submissionSubject: Subject = {
  kind: "submission",
  path: ({ courseId, id, parentId }) => `/courses/${courseId}/assignments/${parentId}/grade?submission=${id}`,
  async seenBy({ database, actor, now }, ids) {
    if (ids.length === 0) return new Map();
    const rows = await tablesOf<AssignmentsTables>(database)
      .selectFrom("submissions")
      .select(["id", "course_id", "assignment_id", "student_id"])
      .where("id", "in", ids)
      .execute();
    const parents = await assignmentsSeenBy(database, actor, {
      assignmentIds: rows.map((row) => row.assignment_id),
      now,
    });
    const seen = new Map<string, SeenSubject>();
    for (const [courseId, submissions] of Map.groupBy(rows, (row) => row.course_id)) {
      const access = await loadCourseAccess(database, actor, courseId);
      if (!teaches(access)) continue;
      const assignments = await activitiesByIds(
        database,
        submissions.map((row) => row.assignment_id),
      );
      const visible = await splitByVisibleStudents(database, { courseId, access }, assignments);
      const amongOf = new Map(
        visible.flatMap(({ activities, among }) => activities.map(({ id }) => [id, among])),
      );
      for (const { id, assignment_id: parentId, student_id } of submissions) {
        const parent = parents.get(parentId);
        if (parent !== undefined && (amongOf.get(parentId)?.has(student_id) ?? true))
          seen.set(id, { title: parent.title, parentId });
      }
    }
    return seen;
  },
};
