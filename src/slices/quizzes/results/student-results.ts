/** How far students are with quizzes. Lists, the gradebook, progress and reminders all ask here. */
import type { Kysely } from "kysely";
import { gradeKey } from "#contributions/grades.ts";
import type { WorkState } from "#contributions/work.ts";
import { joinedAt } from "#slices/courses/api.ts";
import { asAssigned, loadClassRules, type QuizRules, windowAt } from "../accommodations/rules.ts";
import { gradeShownFrom } from "../quiz/review.ts";
import type { QuizAttemptsTable, QuizzesTable, QuizzesTables } from "../tables.ts";
import { gradeOf, type ScoredAttempt } from "./grade.ts";

/** One student and one quiz. */
export interface StudentResult {
  readonly rules: QuizRules;
  readonly isAssigned: boolean;
  /** Whether an accommodation moves their closing date. */
  readonly isExtended: boolean;
  readonly state: WorkState;
  /** Oldest first. */
  readonly attempts: readonly (ScoredAttempt & Pick<QuizAttemptsTable, "id">)[];
  /** The grade, even if the student can't see it yet. */
  readonly hundredths: number | null;
  readonly isReleased: boolean;
  /** When the latest attempt was submitted, or null. */
  readonly submittedAt: number | null;
  /** False for practice, and if the quiz closed before the student joined. Then it's never missing. */
  readonly isExpected: boolean;
}

/** Loads the results of these students in these quizzes, in a fixed number of queries. */
export async function loadStudentResults(
  db: Kysely<QuizzesTables>,
  quizzes: readonly QuizzesTable[],
  studentIds: readonly string[],
  now: number,
): Promise<(quiz: QuizzesTable, studentId: string) => StudentResult> {
  const courseIds = [...new Set(quizzes.map((quiz) => quiz.course_id))];
  const classRules = await loadClassRules(db, courseIds);
  const since = await joinedAt(db, { courseIds, personIds: studentIds });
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
  const shown = new Set(
    quizzes.filter((quiz) => gradeShownFrom(quiz, classRules) <= now).map(({ id }) => id),
  );
  return (quiz, studentId) => {
    const attempts = byKey.get(gradeKey(quiz.id, studentId)) ?? [];
    const rules = classRules.of(quiz, studentId);
    const hundredths = gradeOf(quiz, attempts);
    const assigned = classRules.assigned.of(quiz.id, studentId);
    const isAssigned = assigned.length > 0;
    const assignedAt = Math.max(
      since(quiz.course_id, studentId),
      classRules.assigned.since(quiz.id, studentId),
    );
    const facts = {
      rules,
      isAssigned,
      isExtended: rules.hasOwnDates && rules.closesAt !== asAssigned(quiz, assigned).closes_at,
      attempts,
      hundredths,
      isReleased: hundredths !== null && shown.has(quiz.id),
      submittedAt: attempts.findLast((row) => row.submitted_at !== null)?.submitted_at ?? null,
      isExpected: quiz.graded && isAssigned && assignedAt < (rules.closesAt ?? Infinity),
    };
    return { ...facts, state: stateOf(facts, now) };
  };
}

function stateOf(
  { rules, attempts, isReleased, isExpected }: Omit<StudentResult, "state">,
  now: number,
): WorkState {
  if (attempts.some((row) => row.submitted_at === null)) return "draft";
  if (attempts.length > 0) return isReleased ? "graded" : "submitted";
  const window = windowAt(rules, now);
  if (window === "closed") return isExpected ? "missing" : "closed";
  return window === "open" ? "to_do" : "upcoming";
}
