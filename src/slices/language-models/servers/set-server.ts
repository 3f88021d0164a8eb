import { invalidField } from "#kernel/declare/errors.ts";
import { stopUsingFiles } from "../files/files.ts";
import { managesModels } from "../policy.ts";
import { ModelServer, ServerInput } from "../schema.ts";
import { type ModelServersTable, operation } from "../tables.ts";
import { testIfNeeded } from "../trials/tests.ts";
import { requireEmbeddings } from "./embedding.ts";
import { sealKey } from "./sealed-key.ts";
import { enteredServer, shownServer } from "./servers.ts";

/** Replaces the server of its kind. A chat model is tested first, and used for what it passes. */
export const setServer = operation({
  name: "language-models.setServer",
  summary: "Chooses the school's chat model, web search, embedding server or transcription server.",
  kind: "command",
  input: ServerInput,
  output: ModelServer,
  policy: managesModels,
  examples: [
    {
      summary: "A model in Ollama",
      input: { kind: "chat", url: "http://localhost:11434/v1", name: "qwen3:8b" },
    },
  ],
  async prepare({ input, read, random, services: { tokens } }): Promise<ModelServersTable> {
    const entered = await read((db) => enteredServer(db, tokens, input));
    if (entered.kind === "embedding") await requireEmbeddings(entered);
    if (entered.lacksPrices)
      throw invalidField(
        input.inputPrice === undefined ? "inputPrice" : "outputPrice",
        "Enter the provider's price in your currency, so that your budgets can limit this model.",
      );
    const { url, key, ...server } = entered;
    return {
      kind: server.kind,
      url,
      name: server.name,
      sealed_key: key === null ? null : sealKey(tokens, { url, key }, random),
      is_hosted: server.isHosted,
      sees_images: server.seesImages,
      wait_seconds: server.waitSeconds,
      input_price: server.inputPrice,
      output_price: server.outputPrice,
      cached_price: server.cachedPrice,
      context_tokens: server.contextTokens,
    };
  },
  async handle(context) {
    const { tx, facts: row } = context;
    await tx
      .insertInto("language_model_servers")
      .values(row)
      .onConflict((conflict) => conflict.column("kind").doUpdateSet(row))
      .execute();
    if (row.kind === "chat" || row.kind === "embedding") await stopUsingFiles(tx, row.kind);
    if (row.kind === "chat") await testIfNeeded(context);
    return shownServer(row);
  },
});
