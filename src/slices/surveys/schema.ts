/** The API's types for surveys, and their limits. */
import { z } from "zod";
import { lineField } from "#kernel/declare/line-field.ts";
import { assignedDatesField, idField } from "#slices/courses/api.ts";

/** In one course. */
export const surveysMax = 100;
/** The most points that students can get for taking part in a survey. */
export const pointsMax = 1_000;

export const pointsField = z
  .number()
  .min(0)
  .max(pointsMax)
  .multipleOf(0.01)
  .meta({ description: "For taking part." });
export const questionsMax = 50;
export const optionsMax = 12;
export const answerLengthMax = 2_000;
/** All answers of one student together. */
export const responseLengthMax = 20_000;

export const surveyIdField = idField("the survey");
export const titleField = lineField(200, "The title, such as Midterm feedback.");
export const descriptionField = z.string().max(4_000);

const allDiffer = (texts: readonly string[]) => new Set(texts).size === texts.length;

export const QuestionType = z
  .enum(["single_choice", "multiple_choice", "text"])
  .meta({ id: "SurveyQuestionType" });

export const SurveyQuestion = z
  .strictObject({
    type: QuestionType,
    text: lineField(500, "The question."),
    options: z
      .array(lineField(200, "An option."))
      .max(optionsMax)
      .default([])
      .meta({ description: "Empty for `text`." }),
  })
  .refine(
    ({ type, options }) =>
      type === "text" ? options.length === 0 : options.length > 1 && allDiffer(options),
    {
      path: ["options"],
      error: "A choice needs at least two options, all different. A written answer has none.",
    },
  )
  .meta({ id: "SurveyQuestion" });
export type SurveyQuestion = z.output<typeof SurveyQuestion>;

export const questionsField = z
  .array(SurveyQuestion)
  .max(questionsMax)
  .refine(
    (questions) => allDiffer(questions.map(({ text }) => text)),
    "Two questions are the same. Change or remove one.",
  );

export const Survey = z
  .object({
    surveyId: z.string(),
    courseId: z.string(),
    title: z.string(),
    isAnonymous: z.boolean(),
    points: z.number().meta({ description: "For taking part. With 0, it isn't in the gradebook." }),
    opensAt: z.int().nullable().meta({ description: "For you, in milliseconds UTC." }),
    closesAt: z.int().nullable().meta({ description: "For you, in milliseconds UTC." }),
    assignedDates: assignedDatesField,
    state: z
      .enum(["draft", "upcoming", "open", "closed", "ended"])
      .meta({ description: "Its date closes it. Staff end it." }),
    hasAnswered: z.boolean().meta({ description: "Whether you have." }),
    version: z.int(),
  })
  .meta({ id: "Survey" });
export type Survey = z.output<typeof Survey>;
