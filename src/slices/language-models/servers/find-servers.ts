import { z } from "zod";
import { Unavailable } from "#kernel/declare/errors.ts";
import { seesModels } from "../policy.ts";
import { operation } from "../tables.ts";

/** Tries the usual ports of model servers. It's a stream instead of a read, because open pages repeat their reads. */
export const findServers = operation({
  name: "language-models.findServers",
  summary:
    "Looks for Ollama, LM Studio, llama.cpp and vLLM on the node that answers, or on the tutoring server.",
  kind: "stream",
  deadlineMs: 15_000,
  input: z.strictObject({}),
  chunks: {
    server: z
      .object({ program: z.string(), url: z.string(), models: z.array(z.string()) })
      .meta({ description: "A running server, with its chat models." }),
  },
  policy: seesModels,
  async *handle({ services, signal }) {
    const found = await services.languageModels.find(signal);
    if (found === null)
      throw new Unavailable("The tutoring server can't be reached. Check tutor-url and tutor-token.");
    for (const server of found) yield { server };
  },
});
