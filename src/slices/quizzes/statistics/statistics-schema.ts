/** The API's types for the statistics of a quiz. */
import { z } from "zod";
import { ItemType } from "#slices/question-bank/api.ts";
import { Correction } from "../schema.ts";

const Choice = z
  .object({
    text: z.string(),
    isCorrect: z.boolean(),
    count: z.int(),
    restMean: z
      .number()
      .nullable()
      .meta({ description: "How these students did on the other questions, 0 to 1." }),
  })
  .meta({ id: "ChoiceStatistics" });

const Finding = z
  .object({
    kind: z.enum([
      "other_key",
      "common_answer",
      "negative",
      "very_hard",
      "weak",
      "very_easy",
      "unused_option",
      "skipped",
    ]),
    choice: z.string().meta({ description: "The option or answer that it's about, if any." }),
    isSuspicious: z.boolean().meta({ description: "Whether the question or its key may be wrong." }),
  })
  .meta({ id: "ItemFinding" });

const ItemStatistics = z
  .object({
    itemId: z.string(),
    title: z.string(),
    type: ItemType,
    correction: Correction.nullable(),
    answers: z.int().meta({ description: "Graded answers. Blank ones count as wrong." }),
    ungraded: z
      .int()
      .meta({ description: "Answers that wait for a grader. Above a tenth, nothing is measured." }),
    facility: z.number().nullable().meta({ description: "The mean share of the points, 0 to 1." }),
    discrimination: z.number().nullable().meta({ description: "Its correlation with the other questions." }),
    choices: z.array(Choice).meta({ description: "All options, or the most frequent typed answers." }),
    findings: z.array(Finding),
    blank: z.int().meta({ description: "How many of `answers` were left blank." }),
  })
  .meta({ id: "ItemStatistics" });
export type ItemStatistics = z.output<typeof ItemStatistics>;

export const QuizStatistics = z
  .object({
    students: z.int().meta({ description: "Students with a submitted attempt. Only their first is used." }),
    ungraded: z.int().meta({
      description: "How many of those still wait for a grader. Above a tenth, there are no totals.",
    }),
    sample: z.enum(["too_small", "small", "enough"]).meta({ description: "Under 10, under 30, or more." }),
    hasDraws: z.boolean(),
    mean: z.number().nullable().meta({ description: "In points, like the median and the deviation." }),
    median: z.number().nullable(),
    deviation: z.number().nullable(),
    reliability: z.number().nullable().meta({ description: "Cronbach's alpha." }),
    distribution: z.array(z.int()).meta({ description: "How many grades are in each tenth of the points." }),
    items: z.array(ItemStatistics),
  })
  .meta({ id: "QuizStatistics" });
export type QuizStatistics = z.output<typeof QuizStatistics>;
