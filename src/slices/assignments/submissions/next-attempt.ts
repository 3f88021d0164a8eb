/** A student's work as it would be with one more attempt, so that they can be told what submitting late costs. */

import type { Kysely } from "kysely";
import { gradeKey } from "#contributions/grades.ts";
import type { NextAttempt } from "#slices/activities/api.ts";
import type { AssignmentsTables } from "../tables.ts";
import { type CountedWork, workThatCounts } from "./belonging.ts";
import { loadFactsOfWork } from "./facts.ts";
import { submissionOf } from "./owners.ts";
import type { SubmissionContext } from "./submitting.ts";
import { keepsEarlierWork } from "./take-part.ts";

/**
 * Describes the late attempt that the student would submit now. It makes the attempts from before a withdrawal count again.
 */
export function nextAttempt(
  db: Kysely<AssignmentsTables>,
  { assignment, owner, dates }: SubmissionContext,
  studentId: string,
): NextAttempt {
  const assignmentId = assignment.id;
  const factsOf = async (work: CountedWork) => (await loadFactsOfWork(db, assignment, [work]))(work);
  return {
    activity: assignment,
    dueAt: dates.dueAt,
    async factsAfter(submittedAt) {
      const row = await submissionOf(db, assignmentId, owner);
      const works = await workThatCounts(db, { assignments: [assignmentId], studentIds: [studentId] });
      const counted = works.get(gradeKey(assignmentId, studentId));
      if (counted !== undefined && keepsEarlierWork(counted, row?.id)) return factsOf(counted);
      if (row === undefined)
        return { is_submitted: true, submitted_at: submittedAt, group_id: owner.groupId };
      const attempt = row.attempt + 1;
      const facts = await factsOf({
        ...{ assignmentId, studentId, submissionId: row.id, groupId: row.group_id },
        ...{ attempt, ownAttempt: attempt, chosenAttempt: row.chosen_attempt },
        ...{ receivedAt: submittedAt, isWithdrawn: false, isToGrade: true },
        grade: counted?.submissionId === row.id ? counted.grade : null,
      });
      return { ...facts, attempts: [...(facts.attempts ?? []), { attempt, submittedAt, hundredths: null }] };
    },
  };
}
