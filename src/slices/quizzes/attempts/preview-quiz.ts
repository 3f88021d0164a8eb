import { z } from "zod";
import { seededRandom } from "#base/random.ts";
import { ItemImage, imagesFor } from "#slices/question-bank/api.ts";
import { isStaffOfQuiz } from "../policy.ts";
import { settingsOf } from "../quiz/quizzes.ts";
import { quizIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { drawItems, drawRefusals } from "./draw.ts";
import { questionsOf } from "./questions.ts";
import { Question } from "./schema.ts";

/** Draws a quiz as for a student. Nothing is stored, so previews never appear in results or statistics. */
export const previewQuiz = operation({
  name: "quizzes.previewQuiz",
  summary: "Shows the questions that a student could get.",
  kind: "read",
  returns: "blobs",
  input: z.strictObject({
    quizId: quizIdField,
    seed: z.int().min(0).default(1).meta({ description: "The same number gives the same questions." }),
  }),
  output: z.object({ title: z.string(), questions: z.array(Question), images: z.array(ItemImage) }),
  policy: isStaffOfQuiz,
  refusals: drawRefusals,
  async handle({ input, found: { row: quiz }, db }) {
    const drawn = await drawItems(db, quiz, { random: seededRandom(input.seed).bytes });
    const questions = (await questionsOf(db, drawn, { quiz, scoring: settingsOf(quiz) })).map(
      ({ question }) => question,
    );
    return { title: quiz.title, questions, images: await imagesFor(db, quiz.course_id, questions) };
  },
});
