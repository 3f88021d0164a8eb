import { z } from "zod";
import { gather } from "#kernel/contributions/point.ts";
import { seesPredictions } from "../policy.ts";
import { operation } from "../tables.ts";
import { trainableModels } from "../trainable-model.ts";
import { modelStatus, PredictionModel } from "./model-status.ts";

/** The figures are from the daily check. */
export const listPredictionModels = operation({
  name: "predictions.listPredictionModels",
  summary:
    "Lists the models that forecast learning, with their versions and how good they are at this school.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({ models: z.array(PredictionModel) }),
  policy: seesPredictions,
  async handle({ db, slices }) {
    const models = trainableModels.of(slices);
    return { models: await gather(models, async (model) => [await modelStatus(db, model)]) };
  },
});
