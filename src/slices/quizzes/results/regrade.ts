/** What regrading one item does. The preview and the job both ask here, so that they agree. */
import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import {
  type ItemContent,
  itemIdField,
  responseProblem,
  type StoredItem,
  show,
  variantOf,
} from "#slices/items/api.ts";
import { responseOf, triesOf } from "../attempts/attempts.ts";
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
export function correctionsAfter(
  quiz: QuizzesTable,
  { itemId, action }: z.output<typeof RegradeInput>,
): string {
  const corrections = correctionsOf(quiz);
  if (action === "current_key") corrections.delete(itemId);
  else corrections.set(itemId, action);
  return JSON.stringify(Object.fromEntries(corrections));
}

/**
 * Whether a newer version can score an answer: the student had the same values, the same parts to fill in and all
 * options that are correct now, and what they chose still exists. In an open attempt, it must also look the same.
 */
export function fitsVersion(
  answer: QuizAnswersTable,
  {
    seen,
    newer,
    isOpen,
  }: { readonly seen: ItemContent; readonly newer: StoredItem; readonly isOpen: boolean },
): boolean {
  if (seen.type !== newer.content.type) return false;
  const before = variantOf(seen, answer.seed);
  const after = variantOf(newer.content, answer.seed);
  if (isOpen) return isDeepStrictEqual(show(before, { shuffle: true }), show(after, { shuffle: true }));
  const optionsOf = (item: ItemContent) => [item, ...item.gaps].flatMap(({ options }) => options);
  const offered = new Set([...optionsOf(before), ...before.prompts, ...before.gaps].map(({ id }) => id));
  const needed = [...optionsOf(after).filter(({ credit }) => credit > 0), ...after.prompts, ...after.gaps];
  // A formula is part of the key, so correcting one may change its value.
  const drawn = seen.parameters.filter(({ kind }) => kind !== "formula");
  return (
    drawn.every(({ name }) => before.values.get(name) === after.values.get(name)) &&
    needed.every(({ id }) => offered.has(id)) &&
    after.prompts.every(({ optionId }) => offered.has(optionId)) &&
    [...triesOf(answer), responseOf(answer)].every(
      (response) => response === null || responseProblem(after, response) === null,
    )
  );
}
