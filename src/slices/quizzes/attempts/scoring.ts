/** What answers and attempts are worth. Submitting, checking, grading by hand and regrading all ask here. */

import { preparedForRow } from "#kernel/declare/prepared.ts";
import type { Step } from "#kernel/declare/step.ts";
import { stakes } from "#shared/questions/certainty.ts";
import { correctionsOf } from "../quiz/quizzes.ts";
import type { KeyScores } from "../stored-values.ts";
import type { QuizAnswersTable, QuizAttemptsTable, QuizzesTable, QuizzesTables } from "../tables.ts";
import { answersOf } from "./attempts.ts";
import { recordAttempts } from "./facts.ts";
import { keyScoresOf } from "./key-scores.ts";
import type { Scoring } from "./schema.ts";

type Given = Pick<QuizAnswersTable, "certainty" | "points_max_hundredths">;
type AnswerScore = Pick<QuizAnswersTable, "fraction" | "points_hundredths">;
type Total = Pick<QuizAttemptsTable, "points_hundredths" | "points_max_hundredths" | "ungraded">;

/** An answer's score by the key. Its best try counts, less the penalty for each try before it. */
export function scoreAnswer(answer: Given, tries: KeyScores["tries"], scoring: Scoring): AnswerScore {
  if (tries.length === 0) return { fraction: 0, points_hundredths: 0 };
  const stake = stakes[answer.certainty ?? 1];
  let [fraction, share] = [0, -Infinity];
  for (const [before, scored] of tries.entries()) {
    if (scored === null) return { fraction: null, points_hundredths: null };
    const lessPenalty = (value: number) =>
      Math.min(value, Math.max(0, value - (before * scoring.tryPenaltyPercent) / 100));
    const correct = Math.max(0, scored);
    const staked = correct * stake.correct + (1 - correct) * stake.wrong;
    fraction = Math.max(fraction, lessPenalty(correct));
    share = Math.max(share, lessPenalty(scoring.asksCertainty ? staked : scored));
  }
  return { fraction, points_hundredths: Math.round(share * answer.points_max_hundredths) || 0 };
}

/** An attempt and its answers with their scores. A correction counts first, then a person's grade, then the key. */
export function scoredAttempt(
  quiz: Pick<QuizzesTable, "corrections">,
  attempt: Pick<QuizAttemptsTable, "scoring">,
  given: readonly QuizAnswersTable[],
): { readonly answers: QuizAnswersTable[]; readonly total: Total } {
  const corrections = correctionsOf(quiz);
  const { scoring } = attempt;
  const answers = given.map((answer) => {
    const { saved, tries } = keyScoresOf(answer);
    // A response that was saved but not checked counts as one more try. If it repeats the last try, it can't score better.
    const byKey = scoreAnswer(answer, saved === null ? tries : [...tries, saved.fraction], scoring);
    const correction = corrections.get(answer.item_id);
    const corrected = correction && { full_credit: answer.points_max_hundredths, dropped: 0 }[correction];
    return {
      ...answer,
      ...byKey,
      points_hundredths: corrected ?? answer.manual_hundredths ?? byKey.points_hundredths,
    };
  });
  const counted = answers.filter(({ item_id }) => corrections.get(item_id) !== "dropped");
  const sumOf = (column: "points_hundredths" | "points_max_hundredths") =>
    counted.reduce((sum, answer) => sum + (answer[column] ?? 0), 0);
  const total = {
    points_hundredths: Math.max(0, sumOf("points_hundredths")),
    points_max_hundredths: sumOf("points_max_hundredths"),
    ungraded: counted.filter(({ points_hundredths }) => points_hundredths === null).length,
  };
  return { answers, total };
}

/** Prepared, because a whole class reaches its deadline together. */
const saveScore = preparedForRow<QuizzesTables, AnswerScore & { id: string; attempt_id: string }>()(
  (db, { id, attempt_id, ...columns }) =>
    db.updateTable("quiz_answers").set(columns).where("attempt_id", "=", attempt_id).where("id", "=", id),
);

/** Scores a submitted attempt from its stored answers, saves what has changed, and returns its new row. */
export async function scoreAttempt(
  { tx }: Pick<Step<QuizzesTables>, "tx">,
  attempt: QuizAttemptsTable,
  loaded?: readonly QuizAnswersTable[],
): Promise<QuizAttemptsTable> {
  const quiz = await tx
    .selectFrom("quizzes")
    .select("corrections")
    .where("id", "=", attempt.quiz_id)
    .executeTakeFirstOrThrow();
  const before = loaded ?? (await answersOf(tx, attempt.id));
  const { answers, total } = scoredAttempt(quiz, attempt, before);
  const changed = answers.filter(
    ({ fraction, points_hundredths }, at) =>
      before[at]?.fraction !== fraction || before[at]?.points_hundredths !== points_hundredths,
  );
  // Together, they take one round trip.
  await Promise.all([
    ...changed.map(({ id, fraction, points_hundredths }) =>
      saveScore(tx, { id, attempt_id: attempt.id, fraction, points_hundredths }),
    ),
    tx.updateTable("quiz_attempts").set(total).where("id", "=", attempt.id).execute(),
  ]);
  await recordAttempts(tx, attempt.quiz_id, attempt.student_id);
  return { ...attempt, ...total };
}
