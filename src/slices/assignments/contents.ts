/** Assignments as activities among the materials. Students complete one by submitting. */

import { courseContents } from "#contributions/contents.ts";
import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import {
  assignmentCreated,
  assignmentDeleted,
  assignmentPublished,
  assignmentUnpublished,
  namesHidden,
  namesShown,
  submissionReceived,
  submissionWithdrawn,
} from "./events.ts";
import { assignmentSubject } from "./subjects.ts";
import type { AssignmentsTables } from "./tables.ts";

export const assignmentsInContents = courseContents({
  about: assignmentSubject,
  async inCourse(database, courseId) {
    const rows = await tablesOf<AssignmentsTables>(database)
      .selectFrom("assignments")
      .select(["id", "published"])
      .where("course_id", "=", courseId)
      .orderBy("due_key")
      .orderBy("id")
      .execute();
    return rows.map(({ id, published }) => ({ id, isDraft: !published }));
  },
  changes: [
    on([assignmentCreated, assignmentUnpublished], (data) => ({ ...activityIn(data), change: "drafted" })),
    on([assignmentPublished], (data) => ({ ...activityIn(data), change: "published" })),
    on([assignmentDeleted], (data) => ({ ...activityIn(data), change: "deleted" })),
    on([namesHidden], (data) => ({ ...activityIn(data), change: "names_hidden" })),
    on([namesShown], (data) => ({ ...activityIn(data), change: "names_shown" })),
    on([submissionReceived], (data) => ({
      ...activityIn(data),
      change: "completed",
      studentIds: studentsIn(data),
      hidesNames: data.hidesNames,
    })),
    on([submissionWithdrawn], (data) => ({
      ...activityIn(data),
      change: "withdrawn",
      studentIds: studentsIn(data),
    })),
  ],
});

function activityIn({ courseId, assignmentId }: { courseId: string; assignmentId: string }) {
  return { courseId, id: assignmentId };
}

/** All students of the submission. Older events only name the one who submitted it. */
function studentsIn({ studentIds = [], studentId }: { studentIds?: string[]; studentId: string }): string[] {
  return studentIds.length > 0 ? studentIds : [studentId];
}
