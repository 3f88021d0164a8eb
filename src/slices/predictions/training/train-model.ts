import { z } from "zod";
import { seesPredictions } from "../policy.ts";
import { requireModel } from "../registry/versions.ts";
import { modelField } from "../schema.ts";
import { operation } from "../tables.ts";
import { queueCheck } from "./check-job.ts";

/** Follow it with `listPredictionModels`, which also says why if nothing could be trained. */
export const trainModel = operation({
  name: "predictions.trainModel",
  summary: "Trains a new version of a model on the school's data, in the background. It then runs in shadow.",
  kind: "command",
  input: z.strictObject({ model: modelField }),
  output: z.object({}),
  policy: seesPredictions,
  async handle(context) {
    const model = requireModel(context.slices, context.input.model);
    await queueCheck(context, model.name, { isRequested: true });
    return {};
  },
});
