import { z } from "zod";
import { courseIdField } from "#slices/courses/api.ts";
import { ItemResponse, ItemScore, ItemSolution, ShownItem } from "../item/answering.ts";
import { ItemContent, tidied } from "../item/content.ts";
import { problemsOf } from "../item/problems.ts";
import { SampleVariant, samplesOf } from "../item/samples.ts";
import { score } from "../item/score.ts";
import { show } from "../item/show.ts";
import { solutionOf } from "../item/solution.ts";
import { variantOf } from "../item/variant.ts";
import { editsBank } from "../policy.ts";
import { ItemImage } from "../schema.ts";
import { operation } from "../tables.ts";
import { imagesFor } from "./images.ts";

/** The editor's preview. It uses the same functions as a quiz, and stores nothing. */
export const tryItem = operation({
  name: "items.tryItem",
  summary: "Checks a question, shows it as students see it, and scores an answer.",
  kind: "read",
  returns: "blobs",
  input: z.strictObject({
    courseId: courseIdField,
    content: ItemContent,
    seed: z.int().min(0).default(1).describe("Chooses the variant."),
    response: ItemResponse.optional(),
  }),
  output: z.object({
    problems: z.array(z.object({ field: z.string(), message: z.string() })),
    trial: z
      .object({
        shown: ShownItem,
        score: ItemScore,
        solution: ItemSolution,
        hints: z.array(z.string()),
        samples: z.array(SampleVariant),
      })
      .nullable()
      .describe("Null if there are problems."),
    images: z.array(ItemImage),
  }),
  policy: editsBank,
  async handle({ input, db }) {
    const content = tidied(input.content);
    const problems = problemsOf(content);
    const images = await imagesFor(db, input.courseId, content);
    if (problems.length > 0) return { problems, trial: null, images };
    const variant = variantOf(content, input.seed);
    const trial = {
      shown: show(variant, { shuffle: true }),
      score: score(variant, input.response ?? null),
      solution: solutionOf(variant),
      hints: variant.hints,
      samples: samplesOf(content),
    };
    return { problems, trial, images };
  },
});
