import { z } from "zod";
import { seededRandom } from "#base/random.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import {
  ItemImage,
  ItemResponse,
  imagesFor,
  responseProblem,
  scoreInPool,
  staffKeys,
  variantOf,
} from "#slices/question-bank/api.ts";
import { isStaffOfQuiz } from "../policy.ts";
import { operation } from "../tables.ts";
import { contentOf } from "./attempts.ts";
import { drawItems, drawRefusals } from "./draw.ts";
import { previewQuiz } from "./preview-quiz.ts";
import { AnswerResult, positionField } from "./schema.ts";

/** Scores an answer in a preview by its key. */
export const checkPreview = operation({
  name: "quizzes.checkPreview",
  summary: "Checks an answer in the preview of a quiz, and shows the correct one.",
  kind: "read",
  returns: "blobs",
  input: previewQuiz.input.extend({ position: positionField, response: ItemResponse.optional() }),
  output: AnswerResult.pick({ score: true, solution: true }).extend({ images: z.array(ItemImage) }),
  policy: isStaffOfQuiz,
  refusals: drawRefusals,
  async prepare({ input: { seed, position, response }, found: { row: quiz }, read }) {
    const drawn = (await read((db) => drawItems(db, quiz, { random: seededRandom(seed).bytes })))[position];
    if (drawn === undefined) throw new Refusal("not_found", "This quiz has no such question.");
    const variant = variantOf(await read((db) => contentOf(db, drawn)), drawn.seed);
    const problem = response && responseProblem(variant, response);
    if (problem) throw invalidField("response", problem);
    return { variant, score: response ? await scoreInPool(variant, response) : null };
  },
  async handle({ facts: { variant, score }, found: { row: quiz, ...inCourse }, db }) {
    const result = { score, solution: staffKeys(inCourse)(variant) };
    return { ...result, images: await imagesFor(db, quiz.course_id, result) };
  },
});
