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
