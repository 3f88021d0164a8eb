import { z } from "zod";
import { serverText } from "#kernel/declare/server-text.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { ItemResponse, ItemScore, ItemSolution, ShownItem } from "../item/answering.ts";
import { ItemContent, tidied } from "../item/content.ts";
import { problemsInPool, scoreInPool } from "../item/math-pool.ts";
import { SampleVariant, samplesOf } from "../item/samples.ts";
import { show } from "../item/show.ts";
import { solutionOf } from "../item/solution.ts";
import { variantOf } from "../item/variant.ts";
import { itemWarnings } from "../item/warnings.ts";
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
      })
      .meta({ description: "Only if there are no problems." }),
  },
  policy: editsBank,
  async *handle({ input }) {
    const content = tidied(input.content);
    const problems = await problemsInPool(content);
    for (const problem of problems) yield { problem };
    if (problems.length > 0) return;
    const variant = variantOf(content, input.seed);
    yield {
      trial: {
        shown: show(variant, { shuffle: true }),
        score: await scoreInPool(variant, input.response ?? null),
        solution: solutionOf(variant),
        hints: variant.hints,
        samples: await samplesOf(content),
        warnings: itemWarnings(content),
      },
    };
  },
});
