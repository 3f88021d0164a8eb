import type { Kysely } from "kysely";
import { z } from "zod";
import { isSameJson } from "#base/json.ts";
import { withoutLanguage } from "#shared/questions/same-response.ts";
import type { Variant } from "#slices/question-bank/api.ts";
import { hasTriesToGrade, keyScoresOf } from "../attempts/key-scores.ts";
import { scoreAnswer } from "../attempts/scoring.ts";
import type { QuizAnswersTable, QuizzesTables } from "../tables.ts";
import { pointsOf } from "./grade.ts";
import { responseText } from "./response-text.ts";

/** One try of an answer that a person has to grade. */
export const TryToGrade = z
  .object({
    text: z.string().meta({ description: "What the student answered." }),
    points: z
      .number()
      .meta({ description: "After the penalty. If it needs a grade, what it earns if it's correct." }),
    needsGrade: z.boolean(),
  })
  .meta({ id: "TryToGrade" });

/** Oldest first. Empty if the last response is all that a grader needs. */
export async function triesToGrade(
  db: Kysely<QuizzesTables>,
  answer: QuizAnswersTable,
  variant: Variant,
): Promise<z.output<typeof TryToGrade>[]> {
  if (!hasTriesToGrade(answer)) return [];
  const { scoring } = await db
    .selectFrom("quiz_attempts")
    .select("scoring")
    .where("id", "=", answer.attempt_id)
    .executeTakeFirstOrThrow();
  const { tries, saved } = keyScoresOf(answer);
  const fractions = [...tries, saved?.fraction ?? null];
  const { response } = answer;
  const isChecked =
    response === null || isSameJson(withoutLanguage(response), withoutLanguage(answer.tries.at(-1)));
  return (isChecked ? answer.tries : [...answer.tries, response]).map((each, at) => {
    const alone = [...fractions.slice(0, at).map(() => 0), fractions[at] ?? 1];
    return {
      text: responseText(variant, each),
      points: pointsOf(scoreAnswer(answer, alone, scoring).points_hundredths) ?? 0,
      needsGrade: fractions[at] === null,
    };
  });
}
