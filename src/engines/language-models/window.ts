/** A model's window: how many tokens a request and its answer can have together. */
import { z } from "zod";
import { getJson } from "./http.ts";
import { knownModel } from "./known-models.ts";
import { keyHeaders, listChatModels } from "./model-list.ts";
import { type Completion, ModelFailure, type Usage } from "./port.ts";
import { type ChatServer, providerAt, providers } from "./providers.ts";

const tokens = z.int().min(1);
const ollamaRunning = z.object({ models: z.array(z.object({ name: z.string(), context_length: tokens })) });
const llamaCppProps = z.object({ default_generation_settings: z.object({ n_ctx: tokens }) });
const lmStudioModel = z.object({ loaded_context_length: tokens });
const googleModel = z.object({ inputTokenLimit: tokens });

/**
 * For a server that doesn't say, such as a gateway. The programs that give a model a small window do say. Admins are told
 * that it's assumed.
 */
export const assumedWindow = 32_000;

/**
 * What the server says, or else `knownModel`, or null. Ollama and LM Studio only know it while the model is loaded, so call the model first.
 * What the model was trained for is usually far more than what they give it.
 */
export async function askWindow(server: ChatServer, signal: AbortSignal): Promise<number | null> {
  const provider = providerAt(server.url);
  const get = getterFor(server, signal);
  const listed = async () =>
    (await listChatModels(server, signal)).find(({ name }) => name === server.model)?.contextTokens;
  const google = async () =>
    (await get(`/v1beta/models/${server.model.replace(/^models\//, "")}`, googleModel)).inputTokenLimit;
  const others = [
    () => ollamaWindow(server, signal),
    async () => (await get("/props", llamaCppProps)).default_generation_settings.n_ctx,
    async () => (await get(`/api/v0/models/${server.model}`, lmStudioModel)).loaded_context_length,
  ];
  const ways = [
    ...(provider === providers.google ? [google] : []),
    ...(provider === providers.anthropic ? [listed] : []),
    ...(provider === null ? [listed, ...others] : []),
  ];
  for (const way of ways) {
    const found = await way().catch(nullIfFailed);
    if (found) return found;
  }
  return (await knownModel(server))?.contextTokens ?? null;
}

/** Real text has no more characters per token than this. If a request seems to have more, the server dropped part of it. */
const charactersPerTokenMax = 6;
/** Ollama's smallest window is far above this, so shorter requests need no second look. */
const shortLength = 1_000;

/**
 * Whether Ollama has left out a part of the request, which it does silently. It drops the earlier messages, then
 * the start of the rest, and more while it writes. Other servers refuse such a request.
 */
export async function wasPromptCut(
  server: ChatServer,
  { system, messages }: Completion,
  usage: Usage | null,
  signal: AbortSignal,
): Promise<boolean> {
  const { length } = system + messages.map(({ text }) => text).join("");
  if (usage === null || length < shortLength) return false;
  const window = await ollamaWindow(server, signal).catch(nullIfFailed);
  if (!window) return false;
  const { inputTokens, outputTokens } = usage;
  const lostMessages =
    messages.length > 1 && length > 2 * window && length > charactersPerTokenMax * inputTokens;
  return lostMessages || inputTokens + outputTokens > window;
}

async function ollamaWindow(server: ChatServer, signal: AbortSignal): Promise<number | undefined> {
  const { models } = await getterFor(server, signal)("/api/ps", ollamaRunning);
  return models.find(({ name }) => [server.model, `${server.model}:latest`].includes(name))?.context_length;
}

/** These paths are next to the chat API, not below it. */
function getterFor({ url, key }: ChatServer, signal: AbortSignal) {
  const root = url.replace(/\/v1(beta.*)?$/, "");
  const headers =
    key !== null && providerAt(url) === providers.google ? { "x-goog-api-key": key } : keyHeaders(url, key);
  return <Value>(path: string, schema: z.ZodType<Value>) =>
    getJson(root + path, schema, { headers, signal, timeoutMs: 3_000 });
}

function nullIfFailed(error: unknown): null {
  if (error instanceof ModelFailure) return null;
  throw error;
}
