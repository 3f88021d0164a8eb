import { z } from "zod";
import { seesModels } from "../policy.ts";
import { ModelRules, ModelServer } from "../schema.ts";
import { shownServer } from "../servers/servers.ts";
import { operation } from "../tables.ts";
import { rulesOf } from "./rules.ts";

/** Everything that admins can change, without keys. */
export const getSettings = operation({
  name: "language-models.getSettings",
  summary: "Shows the school's chat model, web search, limits and budgets.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({
    servers: z.array(ModelServer),
    defaultModel: z
      .string()
      .nullable()
      .meta({ description: "From the node's settings. It's used if no chat model is saved." }),
    rules: ModelRules,
  }),
  policy: seesModels,
  prepare: async ({ defaultModel }) => defaultModel,
  async handle({ db, facts: defaultModel }) {
    const rows = await db.selectFrom("language_model_servers").selectAll().orderBy("kind").execute();
    return { servers: rows.map(shownServer), defaultModel, rules: await rulesOf(db) };
  },
});
