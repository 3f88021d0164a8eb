/** Assignments tell of a changed grade with `grade.changed`, which names the submission. */

import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import type { ActivityKind } from "#slices/activities/api.ts";
import { gradeChanged } from "../events.ts";
import type { AssignmentsTables } from "../tables.ts";

export const changedGrades: NonNullable<ActivityKind["changedGrades"]> = {
  when: on([gradeChanged], (facts) => ({ ...facts, activityId: facts.assignmentId })),
  async announce({ database, emit }, { id: assignmentId, course_id: courseId, hides_names }, studentIds) {
    const released = await tablesOf<AssignmentsTables>(database)
      .selectFrom("grades")
      .select(["student_id", "submission_id"])
      .where("assignment_id", "=", assignmentId)
      .where("released_at", "is not", null)
      .orderBy("released_at")
      .execute();
    const submissions = new Map(
      released
        .filter((row) => studentIds.has(row.student_id))
        .map((row) => [row.student_id, row.submission_id]),
    );
    for (const [studentId, submissionId] of submissions)
      emit(gradeChanged, { assignmentId, courseId, submissionId, studentId, hidesNames: hides_names });
    return submissions.keys();
  },
};
