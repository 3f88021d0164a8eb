/** Regrade requests for single answers. Their rules are in the grading slice. */

import type { Kysely } from "kysely";
import type { Time } from "#base/time.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { OpenRegradeRequests } from "#slices/activities/api.ts";
import { type MayRequestRegrade, mayRequestRegrade } from "#slices/grading/api.ts";
import type { ClassRules } from "../accommodations/rules.ts";
import { answersShownFrom } from "../quiz/review.ts";
import { quizSubject } from "../subjects.ts";
import type {
  QuizAnswersTable,
  QuizAttemptsTable,
  QuizRegradeRequestsTable,
  QuizzesTable,
  QuizzesTables,
} from "../tables.ts";

/** The requests about an attempt's answers, newest first. */
export function requestsOf(
  db: Kysely<QuizzesTables>,
  attemptId: string,
): Promise<QuizRegradeRequestsTable[]> {
  return db
    .selectFrom("quiz_regrade_requests")
    .selectAll()
    .where("attempt_id", "=", attemptId)
    .orderBy("id", "desc")
    .execute();
}

/** An attempt whose student can see its answers now. */
interface ReviewedAttempt {
  readonly quiz: QuizzesTable;
  readonly attempt: QuizAttemptsTable;
  readonly rules: ClassRules;
  /** From `requestsOf`. */
  readonly requests: readonly QuizRegradeRequestsTable[];
  readonly now: Time;
}

/** Whether the student may ask about this answer: it lost points in a graded quiz. The days count from when they could see that. */
export function mayRequestFor(
  answer: QuizAnswersTable,
  { quiz, attempt, rules, requests, now }: ReviewedAttempt,
): MayRequestRegrade & { readonly releasedAt: number } {
  const earlier = requests.find((row) => row.answer_id === answer.id) ?? null;
  // A later grade doesn't start the days again, or each answer to a request would allow the next.
  const releasedAt =
    earlier?.released_at ??
    Math.max(answersShownFrom(quiz, rules), attempt.submitted_at ?? 0, answer.graded_at ?? 0);
  const { points_hundredths: hundredths } = answer;
  if (attempt.submitted_at === null || hundredths === null)
    return { may: false, why: "not_released", releasedAt };
  const isOffered =
    quiz.graded && hundredths < answer.points_max_hundredths && !(answer.item_id in quiz.corrections);
  if (!isOffered) return { may: false, why: "not_offered", releasedAt };
  const regradeRequestDays = quiz.regrade_request_days || null;
  return { ...mayRequestRegrade({ releasedAt, regradeRequestDays, earlier, now }), releasedAt };
}

/** The open requests of these quizzes, for the graders' To do. */
export const openRegradeRequests: OpenRegradeRequests = async (database, activityIds) => {
  const rows = await tablesOf<QuizzesTables>(database)
    .selectFrom("quiz_regrade_requests")
    .select(["course_id", "quiz_id", "item_id", "answer_id", "student_id", "opened_at"])
    .where("quiz_id", "in", activityIds)
    .where("state", "=", "open")
    .orderBy("id")
    .execute();
  return rows.map((row) => ({
    activityId: row.quiz_id,
    studentId: row.student_id,
    openedAt: row.opened_at,
    path: `${quizSubject.path({ courseId: row.course_id, id: row.quiz_id })}/grade/${row.item_id}?answer=${row.answer_id}`,
  }));
};
