/** Scores an attempt again after grading or regrading. */
import type { Step } from "#kernel/declare/step.ts";
import { attemptsOf } from "../attempts/attempts.ts";
import { scoreAttempt } from "../attempts/scoring.ts";
import { attemptRescored, quizGraded } from "../events.ts";
import { loadReview } from "../quiz/review.ts";
import type { QuizAnswersTable, QuizzesTable, QuizzesTables } from "../tables.ts";
import { gradeOf } from "./grade.ts";

/** Updates the attempt of this answer, and tells the student if a grade that they can see has changed. */
export async function rescore(
  step: Pick<Step<QuizzesTables>, "tx" | "now" | "emit">,
  quiz: QuizzesTable,
  { attempt_id, student_id: studentId }: QuizAnswersTable,
): Promise<void> {
  const { tx, now, emit } = step;
  const before = await attemptsOf(tx, quiz.id, studentId);
  const attempt = before.find(({ id }) => id === attempt_id);
  // An open attempt is scored when it's submitted.
  if (attempt === undefined || attempt.submitted_at === null) return;
  const scored = await scoreAttempt(step, attempt);
  emit(attemptRescored, { quizId: quiz.id, courseId: quiz.course_id, studentId });
  const grade = gradeOf(
    quiz,
    before.map((each) => (each === attempt ? scored : each)),
  );
  if (grade !== null && grade !== gradeOf(quiz, before) && (await loadReview(tx, quiz, now)).grade)
    emit(quizGraded, { quizId: quiz.id, courseId: quiz.course_id, studentId });
}
