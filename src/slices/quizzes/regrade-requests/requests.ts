/** Regrade requests for single answers. Their rules are in the grading slice. */

import type { Time } from "#base/time.ts";
import type { OpenRegradeRequests } from "#slices/activities/api.ts";
import {
  type MayRequestRegrade,
  mayRequestRegrade,
  queuedRequest,
  type RegradeRequestRow,
  unansweredRequests,
} from "#slices/grading/api.ts";
import type { ClassRules } from "../accommodations/rules.ts";
import { answersShownFrom } from "../quiz/review.ts";
import { quizSubject } from "../subjects.ts";
import type { QuizAnswersTable, QuizAttemptsTable, QuizzesTable } from "../tables.ts";

/** An attempt whose student can see its answers now. */
interface ReviewedAttempt {
  readonly quiz: QuizzesTable;
  readonly attempt: QuizAttemptsTable;
  readonly rules: ClassRules;
  /** The requests about the attempt's answers, newest first. */
  readonly requests: readonly RegradeRequestRow[];
  /** From `loadOverriddenAt`. */
  readonly overriddenAt: number | null;
  readonly now: Time;
}

/** Whether the student may ask about this answer: it lost points in a graded quiz, or the gradebook has replaced their grade. The days count from when they could see that. */
export function mayRequestFor(
  answer: QuizAnswersTable,
  { quiz, attempt, rules, requests, overriddenAt, now }: ReviewedAttempt,
): MayRequestRegrade & { readonly releasedAt: number } {
  const earlier = requests.find((row) => row.target_id === answer.id) ?? null;
  // A later grade doesn't restart the period for requests, or each reply to a request would allow another request.
  const gradedAt =
    earlier?.released_at ??
    Math.max(answersShownFrom(quiz, rules), attempt.submitted_at ?? 0, answer.graded_at ?? 0);
  const releasedAt = Math.max(gradedAt, overriddenAt ?? 0);
  const { points_hundredths: hundredths } = answer;
  if (attempt.submitted_at === null || hundredths === null)
    return { may: false, why: "not_released", releasedAt };
  const hasLostPoints = hundredths < answer.points_max_hundredths && !(answer.item_id in quiz.corrections);
  if (!quiz.graded || !(hasLostPoints || overriddenAt !== null))
    return { may: false, why: "not_offered", releasedAt };
  const regradeRequestDays = quiz.regrade_request_days || null;
  return { ...mayRequestRegrade({ releasedAt, regradeRequestDays, earlier, now }), releasedAt };
}

/** The open requests of these quizzes, for the graders' To do. */
export const openRegradeRequests: OpenRegradeRequests = async (database, activityIds) =>
  (await unansweredRequests(database, activityIds)).map((row) => {
    const quizPath = quizSubject.path({ courseId: row.course_id, id: row.activity_id });
    return queuedRequest(row, `${quizPath}/grade/${row.part_id}?answer=${row.target_id}`);
  });
