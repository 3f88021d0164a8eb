/** Asks an OpenAI-compatible server which chat models it has. */
import { z } from "zod";
import type { Prices } from "./cost.ts";
import { getJson } from "./http.ts";
import { knownModel } from "./known-models.ts";
import { type ChatServer, providerAt, providers } from "./providers.ts";

export interface ListedModel {
  readonly name: string;
  /** In US dollars. */
  readonly prices: Prices | null;
  readonly contextTokens: number | null;
  /** Whether its provider has shut it down, or has announced that. */
  readonly isRetired: boolean;
}

const modelsMax = 1_000;
const perToken = z.coerce.number().min(0).max(0.01);
const window = z.int().min(1).optional().catch(undefined);
const modelList = z.object({
  // Ollama without models says null.
  data: z
    .array(
      z.object({
        id: z.string().max(200),
        // OpenRouter.
        pricing: z
          .object({ prompt: perToken, completion: perToken, input_cache_read: perToken.optional() })
          .optional()
          .catch(undefined),
        // OpenAI.
        shutdown_date: z.unknown().optional(),
        // OpenRouter, Groq, Mistral, vLLM and Anthropic.
        context_length: window,
        context_window: window,
        max_context_length: window,
        max_model_len: window,
        max_input_tokens: window,
      }),
    )
    .nullable(),
});
/** Matches the names of models that aren't for chat. The protocol doesn't say what a model is for, so the name has to tell. */
const otherKinds =
  /embed|minilm|rerank|whisper|\bbge-|\btts\b|dall-e|\bimage|moderation|transcribe|realtime/i;

/** Lists a server's chat models, in the server's order. What the list doesn't say comes from `knownModel`. Throws `ModelFailure`. */
export async function listChatModels(
  { url, key }: Omit<ChatServer, "model">,
  signal: AbortSignal,
): Promise<ListedModel[]> {
  const headers = keyHeaders(url, key);
  const { data } = await getJson(`${url}/models`, modelList, { headers, signal, timeoutMs: 5_000 });
  const perMillion = (price: number) => Number((price * 1e6).toPrecision(6));
  const chatModels = (data ?? []).filter(({ id }) => !otherKinds.test(id)).slice(0, modelsMax);
  return Array.fromAsync(chatModels, async ({ id, pricing, shutdown_date, ...windows }) => {
    const known = await knownModel({ url, model: id });
    const listed = pricing && {
      inputPrice: perMillion(pricing.prompt),
      outputPrice: perMillion(pricing.completion),
      cachedPrice: pricing.input_cache_read === undefined ? null : perMillion(pricing.input_cache_read),
    };
    return {
      name: id,
      prices: listed ?? known?.prices ?? null,
      contextTokens: Object.values(windows).find(Boolean) ?? known?.contextTokens ?? null,
      isRetired: Boolean(shutdown_date) || known?.isRetired === true,
    };
  });
}

/** For questions about a server's models, which the providers' libraries don't ask. */
export function keyHeaders(url: string, key: string | null): Record<string, string> {
  if (key === null) return {};
  return providerAt(url) === providers.anthropic
    ? { "x-api-key": key, "anthropic-version": "2023-06-01" }
    : { authorization: `Bearer ${key}` };
}
