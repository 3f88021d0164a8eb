/** The API's types and limits for accommodations. */

import { z } from "zod";
import { personField } from "#kernel/access/person-field.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { minutesMax, timeFactorMax } from "#slices/activities/api.ts";
import { idField } from "#slices/courses/api.ts";
import { hasTwoDecimals } from "#slices/grading/api.ts";
import { attemptsMax } from "../quiz/settings-schema.ts";

/** Per quiz, so that one command can delete a quiz with all of them. */
export const accommodationsMax = 400;
export const accommodationFields = {
  studentId: personField("the student"),
  quizId: idField("the quiz, or null for all quizzes of the course").nullable().default(null),
  timeFactor: z
    .number()
    .min(1)
    .max(timeFactorMax)
    .refine(hasTwoDecimals, "Use at most two decimals.")
    .nullable()
    .default(null)
    .meta({ description: "1.5 is time and a half. A quiz's factor replaces the course's." }),
  extraMinutes: z.int().min(0).max(minutesMax).default(0),
  extraAttempts: z.int().min(0).max(attemptsMax).default(0),
  opensAt: instantField("start", "An earlier opening date, for one quiz.").nullable().default(null),
  closesAt: instantField("end", "A later closing date, for one quiz.").nullable().default(null),
};
