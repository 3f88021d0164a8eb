import { z } from "zod";
import { costOf } from "#engines/language-models/cost.ts";
import { failureKinds, ModelFailure } from "#engines/language-models/port.ts";
import { silence } from "#engines/transcription/silence.ts";
import { transcribe } from "#engines/transcription/transcribe.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { managesModels } from "../policy.ts";
import { ModelWindow, million, ServerInput } from "../schema.ts";
import { operation } from "../tables.ts";
import { abilities, hasAbility, measureSpeed, modelUnderTest } from "./checks.ts";
import { requireEmbeddings } from "./embedding.ts";
import { typicalAnswer } from "./prices.ts";
import { chatServerOf, enteredServer, searchServerOf, serverInUse, windowOf } from "./servers.ts";

/** This check only sends fixed texts, and saves nothing. `language-models.startTest` decides what the model is used for. */
export const testServer = operation({
  name: "language-models.testServer",
  summary: "Checks the connection to a model or a web search, and shows its speed and cost.",
  kind: "stream",
  deadlineMs: 600_000,
  input: z.strictObject({
    candidate: ServerInput.optional().meta({ description: "Leave out to test the chat model in use." }),
  }),
  chunks: {
    speed: z
      .object({ firstWordMs: z.int(), wordsPerSecond: z.number(), sample: z.string() })
      .meta({ description: "How fast the model answered, and what it wrote." }),
    window: ModelWindow,
    cost: z.object({ perThousandAnswers: z.number() }).meta({ description: "An estimate from the prices." }),
    ability: z
      .object({ name: z.enum(abilities), works: z.boolean() })
      .meta({ description: "Something that not every model can do." }),
    search: z.object({ results: z.int() }).meta({ description: "What a web search found." }),
    failure: z
      .object({ kind: z.enum(failureKinds), message: serverText, detail: z.string() })
      .meta({ description: "Why the test stopped, and what the server said." }),
  },
  policy: managesModels,
  examples: [{ summary: "The chat model in use", input: {} }],
  async *handle({ input, read, services, signal, clock }) {
    const { languageModels: models, tokens } = services;
    const server = await read((db) =>
      input.candidate === undefined
        ? serverInUse(db, services, "chat")
        : enteredServer(db, tokens, input.candidate),
    );
    if (server === null)
      throw invalidField("candidate", "The school has no chat model yet. Enter one to test.");
    if (server.kind === "embedding") return await requireEmbeddings(server);
    try {
      if (server.kind === "transcription")
        return void (await transcribe(server, { sound: silence(), language: "en", terms: "" }, signal));
      if (server.kind === "search") {
        const search = searchServerOf(server);
        models.forgetFailures(search);
        yield { search: { results: (await models.search(search)("photosynthesis", signal)).length } };
        return;
      }
      const model = modelUnderTest(models, server);
      yield { speed: await measureSpeed(model, clock, signal) };
      yield { window: windowOf(server, await models.host.window(chatServerOf(server), signal)) };
      yield { cost: { perThousandAnswers: (1_000 * costOf(server, typicalAnswer)) / million } };
      for (const name of abilities)
        if (name !== "images" || model.seesImages)
          yield { ability: { name, works: await hasAbility(model, name, signal) } };
    } catch (error) {
      if (!(error instanceof ModelFailure)) throw error;
      yield { failure: { kind: error.kind, message: error.message, detail: error.detail } };
    }
  },
});
