/** A student's grade for a quiz. It's calculated from their attempts each time, and never stored. */
import { fromHundredths } from "#slices/grading/api.ts";
import type { QuizAttemptsTable, QuizzesTable } from "../tables.ts";

type GradedQuiz = Pick<QuizzesTable, "grade_method" | "points_max_hundredths">;
export type ScoredAttempt = Pick<
  QuizAttemptsTable,
  "started_at" | "submitted_at" | "points_hundredths" | "points_max_hundredths" | "ungraded"
>;

/**
 * An attempt's hundredths, out of the quiz's points: dropped items make the others count for more. Null while it's open
 * or waits for a grader.
 */
export function gradeOfAttempt(quiz: GradedQuiz, attempt: ScoredAttempt): number | null {
  const { submitted_at, points_hundredths: earned, points_max_hundredths: possible, ungraded } = attempt;
  if (submitted_at === null || earned === null || ungraded > 0) return null;
  // If all of a student's items were dropped, they've lost nothing.
  if (possible === 0) return quiz.points_max_hundredths;
  return Math.round((Math.max(0, earned) * quiz.points_max_hundredths) / possible);
}

/** The hundredths that count, given all attempts of one student. Null until one that counts is fully graded. */
export function gradeOf(quiz: GradedQuiz, attempts: readonly ScoredAttempt[]): number | null {
  const grades = attempts
    .filter(({ submitted_at }) => submitted_at !== null)
    .toSorted((one, other) => one.started_at - other.started_at)
    .map((attempt) => gradeOfAttempt(quiz, attempt));
  if (quiz.grade_method === "first") return grades[0] ?? null;
  if (quiz.grade_method === "latest") return grades.at(-1) ?? null;
  const known = grades.filter((grade) => grade !== null);
  if (known.length === 0) return null;
  if (quiz.grade_method === "highest") return Math.max(...known);
  return Math.round(known.reduce((sum, grade) => sum + grade, 0) / known.length);
}

/** Hundredths as points, if there are any. */
export function pointsOf(hundredths: number | null): number | null {
  return hundredths === null ? null : fromHundredths(hundredths);
}
