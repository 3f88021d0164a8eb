/** Scores an attempt again after grading or regrading. */

import type { Kysely } from "kysely";
import type { Step, Steps } from "#kernel/declare/step.ts";
import { withActivities } from "#slices/activities/api.ts";
import { attemptsOf } from "../attempts/attempts.ts";
import { type NewScores, saveScores } from "../attempts/key-scores.ts";
import { scoreAttempt } from "../attempts/scoring.ts";
import { attemptRescored, quizGraded } from "../events.ts";
import { showsGrade } from "../quiz/review.ts";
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
  if (quiz.deleted_at !== null) return;
  const grade = gradeOf(
    quiz,
    before.map((each) => (each === attempt ? scored : each)),
  );
  if (grade !== null && grade !== gradeOf(quiz, before) && (await showsGrade(tx, quiz, now)))
    emit(quizGraded, { quizId: quiz.id, courseId: quiz.course_id, studentId });
}

/** For jobs, with answers of one attempt. Calls `columnsOf` outside the transaction, and again if they change meanwhile. */
export async function rescoreAnswers(
  { read, write }: Steps<QuizzesTables>,
  answers: readonly Pick<QuizAnswersTable, "id">[],
  columnsOf: (answer: QuizAnswersTable) => Promise<NewScores["columns"] | null>,
): Promise<void> {
  const ids = ["", ...answers.map(({ id }) => id)];
  const load = (db: Kysely<QuizzesTables>) =>
    db.selectFrom("quiz_answers").selectAll().where("id", "in", ids).execute();
  for (let isDone = false; !isDone;) {
    const scores: NewScores[] = [];
    for (const answer of await read(load)) {
      const columns = await columnsOf(answer);
      if (columns !== null) scores.push({ answer, columns });
    }
    isDone = await write(async (step) => {
      const [current] = await load(step.tx);
      // The student or the course may have been erased since.
      if (current === undefined) return true;
      // An attempt also ends while its quiz is in the trash, and needs its grade when that is restored.
      const rows = await step.tx
        .selectFrom("quizzes")
        .selectAll()
        .where("id", "=", current.quiz_id)
        .execute();
      const [quiz] = await withActivities(step.tx, rows, { inTrash: true });
      if (quiz === undefined) return true;
      const saved: boolean[] = [];
      for (const each of scores) saved.push(await saveScores(step.tx, each));
      await rescore(step, quiz, current);
      return saved.every(Boolean);
    });
  }
}
