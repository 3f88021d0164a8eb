import { z } from "zod";
import { ModelFailure } from "#engines/language-models/port.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { managesModels } from "../policy.ts";
import { ServerInput } from "../schema.ts";
import { operation } from "../tables.ts";
import { enteredServer } from "./servers.ts";

/**
 * It saves nothing. It's a stream instead of a read, because a read would put the API key into its URL, and open pages repeat
 * their reads.
 */
export const listServerModels = operation({
  name: "language-models.listServerModels",
  summary: "Asks a provider or a server which chat models it has.",
  kind: "stream",
  deadlineMs: 15_000,
  input: ServerInput.pick({ url: true, apiKey: true }),
  chunks: {
    model: z
      .object({
        name: z.string(),
        prices: z
          .object({ input: z.number(), output: z.number(), cached: z.number().nullable() })
          .nullable()
          .meta({ description: "In US dollars per million tokens, if they are known." }),
        isRetired: z.boolean().meta({ description: "Whether the provider has shut it down, or will." }),
      })
      .meta({ description: "A chat model." }),
  },
  policy: managesModels,
  async *handle({ input, read, services, signal }) {
    const entered = ServerInput.parse({ ...input, kind: "chat", name: "any" });
    const server = await read((db) => enteredServer(db, services.tokens, entered));
    const models = await services.languageModels.listChatModels(server, signal).catch((error: unknown) => {
      if (!(error instanceof ModelFailure)) throw error;
      // Google answers 400 to a wrong key.
      throw error.kind === "unauthorized" || /HTTP 40[03]/.test(error.detail)
        ? invalidField("apiKey", "The provider didn't accept this key. Copy it again, or create a new one.")
        : invalidField("url", `${error.message} Try again, or type the model's name.`);
    });
    for (const { name, prices: all, isRetired } of models.toSorted((a, b) =>
      a.name.localeCompare(b.name, "en"),
    )) {
      const prices = all && { input: all.inputPrice, output: all.outputPrice, cached: all.cachedPrice };
      yield { model: { name, prices, isRetired } };
    }
  },
});
