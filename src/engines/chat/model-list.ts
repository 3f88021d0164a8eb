/** Asks an OpenAI-compatible server which chat models it has. */
import { z } from "zod";
import { getJson } from "./http.ts";
import type { OpenAiServer } from "./openai.ts";

export interface ListedModel {
  readonly name: string;
  /** US dollars per million tokens. Only OpenRouter says. */
  readonly prices: { readonly input: number; readonly output: number } | null;
}

const modelsMax = 1_000;
const perToken = z.coerce.number().min(0).max(0.01);
const modelList = z.object({
  // Ollama without models says null.
  data: z
    .array(
      z.object({
        id: z.string().max(200),
        pricing: z.object({ prompt: perToken, completion: perToken }).optional().catch(undefined),
      }),
    )
    .nullable(),
});
/** The protocol doesn't say what a model is for. */
const otherKinds =
  /embed|minilm|rerank|whisper|\bbge-|\btts\b|dall-e|\bimage|moderation|transcribe|realtime/i;

/** In the server's order. Throws `ModelFailure`. */
export async function listChatModels(
  { url, key }: Omit<OpenAiServer, "model">,
  signal: AbortSignal,
): Promise<ListedModel[]> {
  const headers = key === null ? {} : keyHeaders(url, key);
  const { data } = await getJson(`${url}/models`, modelList, { headers, signal, timeoutMs: 5_000 });
  const perMillion = (price: number) => Number((price * 1e6).toPrecision(6));
  return (data ?? [])
    .filter(({ id }) => !otherKinds.test(id))
    .slice(0, modelsMax)
    .map(({ id, pricing }) => ({
      name: id,
      prices: pricing ? { input: perMillion(pricing.prompt), output: perMillion(pricing.completion) } : null,
    }));
}

/** Anthropic's list is part of its own API, not of the compatible one. */
function keyHeaders(url: string, key: string): Record<string, string> {
  return new URL(url).host === "api.anthropic.com"
    ? { "x-api-key": key, "anthropic-version": "2023-06-01" }
    : { authorization: `Bearer ${key}` };
}
