/** Asks a server that speaks OpenAI's embeddings API (platform.openai.com/docs/api-reference/embeddings). */

import { z } from "zod";
import { boundedFetch } from "../language-models/http.ts";
import { countProviderCall } from "../language-models/observed.ts";
import { ModelFailure } from "../language-models/port.ts";
import type { Outcome, RunningModel } from "./model-process.ts";
import { normalized } from "./port.ts";
import type { ModelServer } from "./source.ts";

/** Enough for a server that loads its model first. */
const callMsMax = 60_000;
/** A refused text is only shortened down to this length. If the server still refuses it, its length isn't the reason. */
const shortenedCharactersMin = 100;
/** The index's limit (`text-index/ranking/scan.ts`). */
const dimensionsMax = 16_384;

const Reply = z.object({
  data: z.tuple([z.object({ embedding: z.array(z.number()).min(2).max(dimensionsMax) })]),
});

export function connectToServer(server: ModelServer): RunningModel {
  const closing = new AbortController();
  return {
    processId: null,
    async call(call) {
      // A server doesn't show its vocabulary.
      if ("words" in call) return { known: [] };
      const answer = await embed(server, call.text, closing.signal);
      if (!closing.signal.aborted)
        countProviderCall({ service: "embeddings", outcome: "problem" in answer ? "failed" : "ok" });
      return answer;
    },
    end: async () => closing.abort(),
  };
}

async function embed(server: ModelServer, text: string, signal: AbortSignal): Promise<Outcome> {
  const { url, model, key } = server;
  try {
    const response = await boundedFetch(`${url}/embeddings`, {
      method: "POST",
      headers: {
        "content-type": "application/json",
        ...(key !== null && { authorization: `Bearer ${key}` }),
      },
      body: JSON.stringify({ model, input: [text || "."], encoding_format: "float" }),
      signal: AbortSignal.any([signal, AbortSignal.timeout(callMsMax)]),
    });
    if (response.ok) {
      const [{ embedding }] = Reply.parse(await response.json()).data;
      return { vector: normalized(Float32Array.from(embedding)) };
    }
    await response.body?.cancel();
    // Servers refuse a text that is too long instead of cutting it, and llama.cpp does so with 500.
    if ([400, 413, 422, 500].includes(response.status) && text.length > shortenedCharactersMin)
      return embed(server, text.slice(0, Math.floor((text.length * 2) / 3)).toWellFormed(), signal);
    const advice = [401, 403].includes(response.status)
      ? "Check the key."
      : `Check that it offers embeddings with the model ${model}.`;
    return {
      problem: `The embedding server at ${url} answered ${response.status}. ${advice}`,
      isCrash: false,
    };
  } catch (error) {
    return error instanceof ModelFailure && error.kind === "down"
      ? {
          problem: `The embedding server at ${url} can't be reached. Check that it's running.`,
          isCrash: true,
        }
      : { problem: `The server at ${url} didn't answer with a vector. Check its address.`, isCrash: false };
  }
}
