/** A student has one open attempt at a quiz. When two accounts of one student are merged, the older attempt is submitted. */
import type { Kysely } from "kysely";
import { type AccountMerge, conflictsShownMax, type MergeConflict } from "#kernel/declare/person-life.ts";
import type { Step } from "#kernel/declare/step.ts";
import { loadRules } from "../accommodations/rules.ts";
import { quizzesByIds } from "../quiz/quizzes.ts";
import type { QuizzesTables } from "../tables.ts";
import { finishAttempt } from "./finish.ts";

/** Submits one attempt, which can have 200 answers. Returns whether there may be more. */
export async function submitDoubleAttempt(step: Step<QuizzesTables>, merge: AccountMerge): Promise<boolean> {
  const [double] = await doubleAttempts(step.tx, merge);
  if (double === undefined) return false;
  const { quiz, older } = double;
  await finishAttempt(step, older, await loadRules(step.tx, quiz, older.student_id));
  return true;
}

/** What the preview of a merge says about them. */
export async function attemptConflicts(
  db: Kysely<QuizzesTables>,
  merge: AccountMerge,
): Promise<MergeConflict[]> {
  return (await doubleAttempts(db, merge)).slice(0, conflictsShownMax).map(({ quiz }) => ({
    code: "two_open_attempts",
    about: quiz.title,
    into: "An open attempt",
    from: "An open attempt",
    result: "The older one is submitted",
  }));
}

async function doubleAttempts(db: Kysely<QuizzesTables>, { from, into }: AccountMerge) {
  const open = await db
    .selectFrom("quiz_attempts")
    .selectAll()
    .where("student_id", "in", [from, into])
    .where("submitted_at", "is", null)
    .orderBy("id")
    .execute();
  const byQuiz = Map.groupBy(open, (attempt) => attempt.quiz_id);
  return (await quizzesByIds(db, [...byQuiz.keys()])).flatMap((quiz) => {
    const [older, newer] = byQuiz.get(quiz.id) ?? [];
    return older === undefined || newer === undefined ? [] : { quiz, older };
  });
}
