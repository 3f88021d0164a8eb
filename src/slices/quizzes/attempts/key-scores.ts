/**
 * What the key says about an answer's responses. Each is scored when it's saved, because matching the patterns of a
 * whole quiz in one request could block the node for minutes.
 */
import { type ItemContent, score, variantOf } from "#slices/question-bank/api.ts";
import type { KeyScores } from "../stored-values.ts";
import type { QuizAnswersTable } from "../tables.ts";
import { responseOf, triesOf } from "./attempts.ts";

const columnOf = (scores: KeyScores) => JSON.stringify(scores);

export function keyScoresOf({ key_scores }: QuizAnswersTable): KeyScores {
  return key_scores === null ? { saved: null, checked: null, tries: [] } : JSON.parse(key_scores);
}

/** The column `key_scores` for an answer with a new response. */
export function scoresAfterSaving(answer: QuizAnswersTable, content: ItemContent): string {
  const response = responseOf(answer);
  return columnOf({
    ...keyScoresOf(answer),
    saved: response && score(variantOf(content, answer.seed), response),
  });
}

/** The columns that change when the saved response becomes a try. */
export function columnsAfterTry(answer: QuizAnswersTable) {
  const { saved, tries } = keyScoresOf(answer);
  return {
    tries: JSON.stringify([...triesOf(answer), responseOf(answer)]),
    key_scores: columnOf({ saved, checked: saved, tries: [...tries, saved?.fraction ?? null] }),
  };
}

/** The columns that change when a regrade scores an answer by a newer key. `content` has that key. */
export function columnsForKey(answer: QuizAnswersTable, content: ItemContent, version: number) {
  const variant = variantOf(content, answer.seed);
  const response = responseOf(answer);
  const tries = triesOf(answer).map((each) => score(variant, each));
  return {
    key_version: version,
    key_scores: columnOf({
      saved: response && score(variant, response),
      checked: tries.at(-1) ?? null,
      tries: tries.map(({ fraction }) => fraction),
    }),
  };
}
