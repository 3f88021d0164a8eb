import { z } from "zod";
import { serverText } from "#kernel/declare/server-text.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { ItemResponse, ItemScore, ItemSolution, ShownItem } from "../item/answering.ts";
import { ItemContent, tidied } from "../item/content.ts";
import { KeyReadings } from "../item/key-readings.ts";
import { trialInPool } from "../item/math-pool.ts";
import { SampleVariant, samplesOf } from "../item/samples.ts";
import { MathExplanation } from "../item/trial.ts";
import { editsBank } from "../policy.ts";
import { warningsField } from "../schema.ts";
import { operation } from "../tables.ts";

/**
 * The editor's preview. It uses the same functions as a quiz, and stores nothing. It's a stream because the input of a
 * read has to fit into an address.
 */
export const tryItem = operation({
  name: "question-bank.tryItem",
  summary: "Checks a question, shows it as students see it, and scores an answer.",
  kind: "stream",
  deadlineMs: 30_000,
  input: z.strictObject({
    courseId: courseIdField,
    content: ItemContent,
    seed: z.int().min(0).default(1).meta({ description: "Chooses the variant." }),
    response: ItemResponse.optional(),
    withReadings: z
      .boolean()
      .default(false)
      .meta({ description: "Also sends how the keys are read, even if there are problems." }),
  }),
  chunks: {
    problem: z.object({ field: z.string(), message: serverText }),
    trial: z
      .object({
        shown: ShownItem,
        score: ItemScore,
        solution: ItemSolution,
        hints: z.array(z.string()),
        samples: z.array(SampleVariant),
        warnings: warningsField,
        explanations: z.array(MathExplanation),
      })
      .meta({ description: "Only if there are no problems." }),
    readings: KeyReadings,
  },
  policy: editsBank,
  async *handle({ input }) {
    const content = tidied(input.content);
    const { problems, readings, trial } = await trialInPool({
      content,
      seed: input.seed,
      response: input.response ?? null,
    });
    for (const problem of problems) yield { problem };
    if (input.withReadings) yield { readings };
    if (trial !== null) yield { trial: { ...trial, samples: await samplesOf(content) } };
  },
});
