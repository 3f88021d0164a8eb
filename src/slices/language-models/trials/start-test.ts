import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { managesModels } from "../policy.ts";
import { chatModelInUse } from "../servers/servers.ts";
import { operation } from "../tables.ts";
import { modelKey } from "./results.ts";
import { beginTest, latestTest } from "./tests.ts";

/** A test that was paused or canceled continues. Otherwise all trials run again, and each result counts until it's replaced. */
export const startTest = operation({
  name: "language-models.startTest",
  summary: "Tests what the school's chat model can do. Only what it passes is switched on.",
  kind: "command",
  input: z.strictObject({}),
  output: z.object({}),
  policy: managesModels,
  refusals: { no_chat_model: "failed_precondition" },
  prepare: async ({ services }) => services.languageModels.defaultName,
  async handle(context) {
    const { tx, facts: defaultName } = context;
    const chat = await chatModelInUse(tx, defaultName);
    if (chat === null) throw new Refusal("no_chat_model", "The school has no chat model yet.");
    const state = (await latestTest(tx, chat))?.state ?? "done";
    if (state === "running") return {};
    if (state === "done")
      await tx
        .updateTable("language_model_trials")
        .set({ version: 0 })
        .where("model", "=", modelKey(chat))
        .execute();
    await beginTest(context, chat);
    return {};
  },
});
