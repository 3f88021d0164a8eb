/** Students' attempts at quizzes with their rules and their standing, for a quiz's own pages. */

import { gradeKey } from "#contributions/grades.ts";
import type { Looking } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { Reader } from "#slices/activities/api.ts";
import { type GradeSteps, loadGradeSteps, loadStandings, type WorkState } from "#slices/activities/api.ts";
import { loadClassRules, type QuizRules } from "../accommodations/rules.ts";
import type { QuizAttemptsTable, QuizzesTable, QuizzesTables } from "../tables.ts";
import { pointsOf, type ScoredAttempt } from "./grade.ts";

/** One student and one quiz. */
export interface StudentResult {
  readonly rules: QuizRules;
  readonly isAssigned: boolean;

  readonly state: WorkState;
  /** Oldest first. */
  readonly attempts: readonly (ScoredAttempt & Pick<QuizAttemptsTable, "id">)[];
  /** The grade that counts, if the reader may see it. Without one in the gradebook, it's the quiz's own. */
  readonly points: number | null;
  readonly steps: GradeSteps | null;
  /** When the latest attempt was submitted, or null. */
  readonly submittedAt: number | null;
}

/** Loads the results of these students in these quizzes, in a fixed number of queries. */
export async function loadStudentResults(
  looking: Looking,
  quizzes: readonly QuizzesTable[],
  studentIds: readonly string[],
  reader: Reader,
): Promise<(quiz: QuizzesTable, studentId: string) => StudentResult> {
  const db = tablesOf<QuizzesTables>(looking.database);
  const courseIds = [...new Set(quizzes.map((quiz) => quiz.course_id))];
  const classRules = await loadClassRules(db, courseIds);
  const standings = await loadStandings(looking, quizzes, { studentIds, reader });
  const stepsOf = await loadGradeSteps(looking, quizzes);
  const rows =
    quizzes.length === 0 || studentIds.length === 0
      ? []
      : await db
          .selectFrom("quiz_attempts")
          .select(["id", "quiz_id", "student_id", "started_at", "submitted_at"])
          .select(["points_hundredths", "points_max_hundredths", "ungraded"])
          .where(
            "quiz_id",
            "in",
            quizzes.map(({ id }) => id),
          )
          .where("student_id", "in", studentIds)
          .orderBy("id")
          .execute();
  const byKey = Map.groupBy(rows, (row) => gradeKey(row.quiz_id, row.student_id));
  return (quiz, studentId) => {
    const attempts = byKey.get(gradeKey(quiz.id, studentId)) ?? [];
    const standing = standings(quiz, studentId);
    const { state, isAssigned, submittedAt } = standing;
    const steps = stepsOf(quiz, standing);
    const rules = classRules.of(quiz, studentId);
    return {
      rules,
      isAssigned,
      state,
      attempts,
      points: steps?.points ?? pointsOf(standing.givenHundredths),
      steps,
      submittedAt,
    };
  };
}
