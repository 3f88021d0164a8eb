/**
 * Graders get the latest attempt. If that loses more for being late than an earlier one, the earlier one may be the best, so it
 * waits for points too. Otherwise correcting a typo after the deadline would cost points.
 */

import type { Kysely } from "kysely";
import { afterDeduction, deductionForDays, percentForDays } from "#shared/grade-totals/work-grade.ts";
import { latePolicyOf, startedDaysLate } from "#slices/activities/api.ts";
import { courseTimeZone } from "#slices/courses/api.ts";
import { scoredAttempts, scoresOfWork } from "#slices/grading/api.ts";
import { loadParticipation } from "../submissions/own-attempts.ts";
import type { AssignmentsTable, AssignmentsTables, SubmissionsTable } from "../tables.ts";
import { deadlineOfWork } from "./extensions.ts";

type Db = Kysely<AssignmentsTables>;

/** Call it after a submission's scores or its chosen attempt have changed. */
export async function noteWaitingAttempt(tx: Db, assignment: AssignmentsTable, work: SubmissionsTable) {
  const isCompared = assignment.counted_attempt === "best" && work.chosen_attempt === null;
  const waiting_attempt =
    isCompared && work.attempt > 1 && assignment.late_policy !== "none"
      ? await findWaitingAttempt(tx, assignment, work)
      : null;
  if (waiting_attempt !== work.waiting_attempt)
    await tx.updateTable("submissions").set({ waiting_attempt }).where("id", "=", work.id).execute();
}

/** It leaves out late days, because other work can still take them. */
async function findWaitingAttempt(db: Db, assignment: AssignmentsTable, work: SubmissionsTable) {
  const { course_id, hides_names, due_at, points_max_hundredths: hundredthsMax } = assignment;
  // Staff can change one student's dates, so following those would tell whose anonymous work it is.
  const dueAt = hides_names ? due_at : (await deadlineOfWork(db, assignment, work)).lateAfter;
  const timeZone = await courseTimeZone(db, course_id);
  const policy = latePolicyOf(assignment);
  const { countableAttempts } = await loadParticipation(db, [work.id]);
  const byStudent = Map.groupBy(await scoresOfWork(db, [work.id]), (score) => score.student_id);
  const waiting = [...byStudent].flatMap(([studentId, scores]) => {
    const scored = scoredAttempts(scores, hundredthsMax);
    const attempts = countableAttempts(studentId, work.id).map(({ attempt, receivedAt }) => {
      const isWaived = scores.some((score) => score.attempt === attempt && score.waives_lateness);
      const days = isWaived ? 0 : startedDaysLate({ dueAt, receivedAt, timeZone });
      const given = scored.find((each) => each.attempt === attempt)?.hundredths;
      const worth = afterDeduction(given ?? hundredthsMax, deductionForDays(policy, days));
      return { attempt, isGraded: given !== undefined, percent: percentForDays(policy, days), worth };
    });
    const graded = attempts.filter(({ isGraded }) => isGraded);
    return attempts.filter(({ attempt, percent, worth, isGraded }) => {
      const next = graded.find((other) => other.attempt > attempt);
      return !isGraded && percent < (next?.percent ?? 0) && graded.every((other) => worth > other.worth);
    });
  });
  return waiting.length === 0 ? null : Math.max(...waiting.map(({ attempt }) => attempt));
}
