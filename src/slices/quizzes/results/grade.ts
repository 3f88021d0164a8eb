/** A student's grade for a quiz. It's calculated from their attempts each time, and never stored. */
import { gradeOfWork } from "#shared/grade-totals/work-grade.ts";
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
  const submitted = attempts
    .filter(({ submitted_at }) => submitted_at !== null)
    .toSorted((one, other) => one.started_at - other.started_at)
    .map((each, at) => ({ attempt: at + 1, daysLate: 0, givenHundredths: gradeOfAttempt(quiz, each) }));
  const counts = ({ highest: "best", average: "mean", first: 1, latest: "latest" } as const)[
    quiz.grade_method
  ];
  const latePolicy = { kind: "none", percent: 0, floorPercent: 0 } as const;
  return gradeOfWork({ attempts: submitted, latePolicy, counts }, 0).hundredths;
}

/** Hundredths as points, if there are any. */
export function pointsOf(hundredths: number | null): number | null {
  return hundredths === null ? null : fromHundredths(hundredths);
}
