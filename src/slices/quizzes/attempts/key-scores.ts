/**
 * What the key says about an answer's responses. Each is scored when it's saved, because matching the patterns of a
 * whole quiz in one request could block the node for minutes. Mathematics is the exception: see `unscored-answers.ts`.
 */

import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import { isSameJson } from "#base/json.ts";
import {
  hasMath,
  type ItemContent,
  scoreInPool,
  scoreWithoutMath,
  undecidedScore,
  variantOf,
} from "#slices/question-bank/api.ts";
import type { KeyScores } from "../stored-values.ts";
import type { QuizAnswersTable, QuizzesTables } from "../tables.ts";
import { answerAt } from "./attempts.ts";

export function keyScoresOf({ key_scores }: QuizAnswersTable): KeyScores {
  return key_scores ?? { saved: null, checked: null, tries: [] };
}

/** Whether an answer needs a person, who must then look at its tries too: the best try counts, less the penalty. */
export function hasTriesToGrade({ key_scores }: Pick<QuizAnswersTable, "key_scores">): boolean {
  const { saved, tries = [] } = key_scores ?? {};
  return tries.includes(null) || (saved?.fraction === null && tries.length > 0);
}

/** The column `key_scores` for an answer with a new response. */
export function scoresAfterSaving(answer: QuizAnswersTable, content: ItemContent): KeyScores {
  const { response } = answer;
  const { checked, tries } = keyScoresOf(answer);
  const kept = { checked, tries };
  if (response !== null && hasMath(content)) return { ...kept, saved: undecidedScore, isUnscored: true };
  return { ...kept, saved: response && scoreWithoutMath(variantOf(content, answer.seed), response) };
}

/** The columns that change when the saved response becomes a try. */
export function columnsAfterTry(answer: QuizAnswersTable) {
  const { saved, tries, ...rest } = keyScoresOf(answer);
  return {
    tries: [...answer.tries, present(answer.response, "only a response is checked")],
    key_scores: { ...rest, saved, checked: saved, tries: [...tries, saved?.fraction ?? null] },
  };
}

/** The column `key_scores` after a regrade by the key in `content`. Never await it in a transaction. */
export async function scoresByKey(answer: QuizAnswersTable, content: ItemContent): Promise<KeyScores> {
  const variant = variantOf(content, answer.seed);
  const { response } = answer;
  const tries = [];
  for (const each of answer.tries) tries.push(await scoreInPool(variant, each));
  return {
    saved: response && (await scoreInPool(variant, response)),
    checked: tries.at(-1) ?? null,
    tries: tries.map(({ fraction }) => fraction),
  };
}

/** An answer as it was read, and the columns that were calculated from it outside a transaction. */
export interface NewScores {
  readonly answer: QuizAnswersTable;
  readonly columns: { readonly key_scores: KeyScores; readonly key_version?: number };
}

/** Saves them, unless the answer has been saved, checked or regraded since. Returns whether it did. */
export async function saveScores(
  tx: Kysely<QuizzesTables>,
  { answer, columns }: NewScores,
): Promise<boolean> {
  const current = await answerAt(tx, { attemptId: answer.attempt_id, position: answer.position });
  const basisOf = (row: QuizAnswersTable) => [row.response, row.key_scores, row.key_version];
  if (!isSameJson(basisOf(current), basisOf(answer))) return false;
  await tx
    .updateTable("quiz_answers")
    .set(columns)
    .where("attempt_id", "=", answer.attempt_id)
    .where("id", "=", answer.id)
    .execute();
  return true;
}
