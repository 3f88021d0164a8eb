import { z } from "zod";
import { managesModels } from "../policy.ts";
import { operation } from "../tables.ts";
import { testIfNeeded } from "../trials/tests.ts";
import { adapterId, deleteFile, fileInUse } from "./files.ts";

/** It's safe to repeat. The model's own test results count again. */
export const removeAdapter = operation({
  name: "language-models.removeAdapter",
  summary: "Deletes the LoRA adapter of the chat model that the school uses.",
  kind: "command",
  input: z.strictObject({}),
  output: z.object({}),
  policy: managesModels,
  async handle(context) {
    const used = await fileInUse(context.tx, "chat");
    if (used === null) return {};
    await deleteFile(context, adapterId(used.model.id));
    await testIfNeeded(context);
    return {};
  },
});
