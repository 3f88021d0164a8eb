/** Fields and limits that all parts of the slice use. */
import { z } from "zod";
import { idField } from "#slices/courses/api.ts";

export const quizzesMax = 500;
export const quizIdField = idField("the quiz");

export const Correction = z.enum(["full_credit", "dropped"]).meta({
  id: "QuizCorrection",
  description:
    "`full_credit`: everyone gets the question's points. `dropped`: it doesn't count, and the others count for more.",
});
export type Correction = z.output<typeof Correction>;

export const publishedField = z.boolean().meta({ description: "Whether students can see the quiz." });

export const warningsField = z.array(z.string()).meta({
  description: "Probable mistakes in the questions. They don't keep the quiz from being published.",
});

/** What commands that change a quiz return. */
export const SavedQuiz = z
  .object({ quizId: z.string(), version: z.int(), warnings: warningsField })
  .meta({ id: "SavedQuiz" });
export type SavedQuiz = z.output<typeof SavedQuiz>;
