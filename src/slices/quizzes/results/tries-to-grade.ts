import type { Kysely } from "kysely";
import { hasEarnedEarlier, keyScoresOf } from "../attempts/key-scores.ts";
import { scoreAnswer } from "../attempts/scoring.ts";
import type { QuizAnswersTable, QuizzesTables } from "../tables.ts";
import { pointsOf } from "./grade.ts";

/** The best try counts, but a grader only sees the last response. Null if no points depend on that. */
export async function checkedPointsOf(
  db: Kysely<QuizzesTables>,
  answer: QuizAnswersTable,
): Promise<number | null> {
  if (!hasEarnedEarlier(answer)) return null;
  const { scoring } = await db
    .selectFrom("quiz_attempts")
    .select("scoring")
    .where("id", "=", answer.attempt_id)
    .executeTakeFirstOrThrow();
  const tries = keyScoresOf(answer).tries.map((fraction) => fraction ?? 0);
  return pointsOf(scoreAnswer(answer, tries, scoring).points_hundredths);
}
