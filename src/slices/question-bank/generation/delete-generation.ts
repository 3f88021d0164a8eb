import { z } from "zod";
import { operation } from "../tables.ts";
import { dropGeneration } from "./generations.ts";
import { reviewsGeneration } from "./policy.ts";
import { generationIdField } from "./schema.ts";

/** Questions that were rejected in this set can be generated again once it's deleted. */
export const deleteGeneration = operation({
  name: "question-bank.deleteGeneration",
  summary: "Deletes a set of drafts. Accepted questions stay in the question bank.",
  kind: "command",
  input: z.strictObject({ generationId: generationIdField }),
  output: z.object({}),
  policy: reviewsGeneration,
  async handle(context) {
    await dropGeneration(context, context.found.row);
    return {};
  },
});
