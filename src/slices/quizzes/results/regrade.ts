/** What regrading one item does. The preview and the job both ask here, so that they agree. */
import { z } from "zod";
import {
  fitsCorrectedKey,
  type ItemContent,
  itemIdField,
  type StoredItem,
  withCorrectedKey,
} from "#slices/question-bank/api.ts";
import { columnsForKey } from "../attempts/key-scores.ts";
import { correctionsOf } from "../quiz/quizzes.ts";
import { Correction, quizIdField } from "../schema.ts";
import type { QuizAnswersTable, QuizzesTable } from "../tables.ts";

export const RegradeInput = z.strictObject({
  quizId: quizIdField,
  itemId: itemIdField,
  action: z.enum(["current_key", ...Correction.options]).meta({
    id: "RegradeAction",
    description: `\`current_key\`: scores by the question's newest version, and undoes the other two. ${Correction.description}`,
  }),
});

/** The quiz's column `corrections` after the regrade. */
export function correctionsAfter(quiz: QuizzesTable, { itemId, action }: z.output<typeof RegradeInput>) {
  const corrections = correctionsOf(quiz);
  if (action === "current_key") corrections.delete(itemId);
  else corrections.set(itemId, action);
  return Object.fromEntries(corrections);
}

/**
 * The columns of an answer after a newer key has scored it, or null if that key doesn't fit what the student saw and
 * chose. Their question and response stay as they are, so this also works while the attempt is open.
 */
export function regradedColumns(answer: QuizAnswersTable, seen: ItemContent, newer: StoredItem) {
  const versions = { seen, newer: newer.content, seed: answer.seed };
  const responses = [...answer.tries, answer.response].filter((response) => response !== null);
  const content = fitsCorrectedKey(versions, responses) ? withCorrectedKey(versions) : null;
  return content && columnsForKey(answer, content, newer.version);
}
