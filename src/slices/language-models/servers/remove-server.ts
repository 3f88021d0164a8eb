import { z } from "zod";
import { stopUsingFiles } from "../files/files.ts";
import { managesModels } from "../policy.ts";
import { serverKindField } from "../schema.ts";
import { operation } from "../tables.ts";

/** It's safe to repeat. A downloaded model stays on the disk until `language-models.deleteModel`. */
export const removeServer = operation({
  name: "language-models.removeServer",
  summary: "Stops using the school's model or web search of one kind, and deletes its key.",
  kind: "command",
  input: z.strictObject({ kind: serverKindField }),
  output: z.object({}),
  policy: managesModels,
  async handle({ tx, input }) {
    await tx.deleteFrom("language_model_servers").where("kind", "=", input.kind).execute();
    if (input.kind === "chat" || input.kind === "embedding") await stopUsingFiles(tx, input.kind);
    return {};
  },
});
