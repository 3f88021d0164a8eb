/**
 * What the key says about an answer's responses. Each is scored when it's saved, because matching the patterns of a
 * whole quiz in one request could block the node for minutes.
 */
import { present } from "#base/assert.ts";
import { type ItemContent, score, variantOf } from "#slices/question-bank/api.ts";
import type { KeyScores } from "../stored-values.ts";
import type { QuizAnswersTable } from "../tables.ts";

export function keyScoresOf({ key_scores }: QuizAnswersTable): KeyScores {
  return key_scores ?? { saved: null, checked: null, tries: [] };
}

/** The column `key_scores` for an answer with a new response. */
export function scoresAfterSaving(answer: QuizAnswersTable, content: ItemContent): KeyScores {
  const { response } = answer;
  return {
    ...keyScoresOf(answer),
    saved: response && score(variantOf(content, answer.seed), response),
  };
}

/** The columns that change when the saved response becomes a try. */
export function columnsAfterTry(answer: QuizAnswersTable) {
  const { saved, tries } = keyScoresOf(answer);
  return {
    tries: [...answer.tries, present(answer.response, "only a response is checked")],
    key_scores: { saved, checked: saved, tries: [...tries, saved?.fraction ?? null] },
  };
}

/** The columns that change when a regrade scores an answer by a newer key. `content` has that key. */
export function columnsForKey(answer: QuizAnswersTable, content: ItemContent, version: number) {
  const variant = variantOf(content, answer.seed);
  const { response } = answer;
  const tries = answer.tries.map((each) => score(variant, each));
  return {
    key_version: version,
    key_scores: {
      saved: response && score(variant, response),
      checked: tries.at(-1) ?? null,
      tries: tries.map(({ fraction }) => fraction),
    },
  };
}
