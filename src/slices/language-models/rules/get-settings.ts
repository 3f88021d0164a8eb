import { z } from "zod";
import { costOf } from "#engines/language-models/cost.ts";
import { seesModels } from "../policy.ts";
import { ModelRules, ModelServer, million } from "../schema.ts";
import { noPrices, typicalAnswer, usageOfPages } from "../servers/prices.ts";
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
    answerCost: z
      .number()
      .meta({ description: "What a typical answer of the tutor costs with the chat model." }),
    pagesCost: z.number().meta({ description: "What it costs to have 100 pages written down." }),
  }),
  policy: seesModels,
  prepare: async ({ defaultModel }) => defaultModel,
  async handle({ db, facts: defaultModel }) {
    const rows = await db.selectFrom("language_model_servers").selectAll().orderBy("kind").execute();
    const servers = rows.map(shownServer);
    const prices = servers.find(({ kind }) => kind === "chat") ?? noPrices;
    return {
      servers,
      defaultModel,
      rules: await rulesOf(db),
      answerCost: costOf(prices, typicalAnswer) / million,
      pagesCost: costOf(prices, usageOfPages(100)) / million,
    };
  },
});
