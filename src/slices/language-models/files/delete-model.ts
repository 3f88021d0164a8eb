import { z } from "zod";
import { managesModels } from "../policy.ts";
import { modelNameField } from "../schema.ts";
import { operation } from "../tables.ts";
import { adapterId, deleteFile } from "./files.ts";

/** It's safe to repeat. The results of the model's test are kept. */
export const deleteModel = operation({
  name: "language-models.deleteModel",
  summary: "Cancels the download of a model, or deletes it and its adapter from every machine.",
  kind: "command",
  input: z.strictObject({ name: modelNameField }),
  output: z.object({}),
  policy: managesModels,
  async handle(context) {
    const { name } = context.input;
    for (const id of [name, adapterId(name)]) await deleteFile(context, id);
    return {};
  },
});
