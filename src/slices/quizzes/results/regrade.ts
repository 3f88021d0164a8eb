/** What regrading one item does. The preview and the job both ask here, so that they agree. */
import { z } from "zod";
import type { Steps } from "#kernel/declare/step.ts";
import {
  fitsCorrectedKey,
  type ItemContent,
  isReworded,
  itemIdField,
  type NewVersion,
  withCorrectedKey,
} from "#slices/question-bank/api.ts";
import { contentOf, keyVersionOf } from "../attempts/attempts.ts";
import { type NewScores, scoresByKey } from "../attempts/key-scores.ts";
import { correctionsOf } from "../quiz/quizzes.ts";
import { Correction, quizIdField } from "../schema.ts";
import type { QuizAnswersTable, QuizzesTable, QuizzesTables } from "../tables.ts";
import { loadSeenVersions } from "./answers.ts";

export const RegradeInput = z.strictObject({
  quizId: quizIdField,
  itemId: itemIdField,
  action: z.enum(["current_key", ...Correction.options]).meta({
    id: "RegradeAction",
    description: `\`current_key\`: scores all answers again by the question's newest version, and undoes the other two. ${Correction.description}`,
  }),
  asksTheSame: z.boolean().default(false).meta({
    description:
      "With `current_key`: the question still asks the same, so answers to an earlier wording are regraded too.",
  }),
});

/** The quiz's column `corrections` after the regrade. */
export function correctionsAfter(quiz: QuizzesTable, { itemId, action }: z.output<typeof RegradeInput>) {
  const corrections = correctionsOf(quiz);
  if (action === "current_key") corrections.delete(itemId);
  else corrections.set(itemId, action);
  return Object.fromEntries(corrections);
}

type Read = Steps<QuizzesTables>["read"];

/**
 * Returns a function that gives the columns of an answer after the key of `item` has scored it, or null if that key doesn't fit
 * what the student saw and chose. Their question and response stay as they are, so this also works while the attempt is open.
 * An answer that already has this key or a newer one is scored again by its own, and one to another wording keeps its key
 * unless the question `asksTheSame`. Use it outside a transaction.
 */
export function regraderFor(read: Read, item: NewVersion, asksTheSame = false, seenBy = seenVersions(read)) {
  return async (answer: QuizAnswersTable): Promise<NewScores["columns"] | null> => {
    if (keyVersionOf(answer) >= item.version)
      return { key_scores: await scoresByKey(answer, await read((db) => contentOf(db, answer))) };
    if (!asksTheSame && (await hadOtherWording(answer, item, seenBy))) return null;
    const versions = { seen: await seenBy(answer), newer: item.content, seed: answer.seed };
    const responses = [...answer.tries, answer.response].filter((response) => response !== null);
    const content = fitsCorrectedKey(versions, responses) ? withCorrectedKey(versions) : null;
    return content && { key_version: item.version, key_scores: await scoresByKey(answer, content) };
  };
}

/** It compares with the version whose key the answer has, because an earlier regrade has found that this asks the same. */
export async function hadOtherWording(
  answer: QuizAnswersTable,
  { content: newer }: NewVersion,
  seenBy: ReturnType<typeof seenVersions>,
): Promise<boolean> {
  const seen = await seenBy({ ...answer, item_version: keyVersionOf(answer) });
  return isReworded({ seen, newer, seed: answer.seed });
}

/**
 * Returns a function that loads the version of the question that an answer was given to, reading each version only once.
 * Use it outside a transaction.
 */
export function seenVersions(read: Read) {
  const known = new Map<string, ItemContent>();
  return async (answer: QuizAnswersTable): Promise<ItemContent> => {
    const name = `${answer.item_id}/${answer.item_version}`;
    const content = known.get(name) ?? (await read((db) => loadSeenVersions(db, [answer])))(answer);
    known.set(name, content);
    return content;
  };
}
