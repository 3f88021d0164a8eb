/**
 * The adapter for servers that speak OpenAI's chat completions protocol. They differ in details, so it learns from a
 * server's refusals what that server takes.
 */
import type { OpenAICompatibleChatLanguageModel } from "@ai-sdk/openai-compatible";
import { z } from "zod";
import type { JsonObject } from "#base/json.ts";
import { boundedFetch, failureKindOf } from "./http.ts";
import {
  type ChatChunk,
  type ChatMessage,
  type Complete,
  type Completion,
  ModelFailure,
  thoughtTokensMax,
} from "./port.ts";
import { separateThoughts } from "./thoughts.ts";

export interface OpenAiServer {
  /** Up to and including `/v1`. */
  readonly url: string;
  readonly model: string;
  readonly key: string | null;
}

type SdkMessage = Parameters<OpenAICompatibleChatLanguageModel["doStream"]>[0]["prompt"][number];

/** The ways to ask for JSON, best first. The last one relies on the prompt alone. */
const jsonForms: readonly ((schema: JsonObject) => JsonObject | undefined)[] = [
  (schema) => ({ type: "json_schema", json_schema: { name: "answer", schema } }),
  (schema) => ({ type: "json_object", schema }),
  () => ({ type: "json_object" }),
  () => undefined,
];

/** Fields that some servers refuse by name. */
const optionalFields = ["stream_options", "temperature", "max_tokens"] as const;

interface Dialect {
  readonly jsonForm: number;
  readonly without: readonly (typeof optionalFields)[number][];
  /** Whether thoughts use up tokens before the answer starts. */
  readonly thinks: boolean;
}

/** Keep the result: it remembers what the server takes. */
export function openAiAdapter(server: OpenAiServer): Complete {
  let known: Dialect = { jsonForm: 0, without: [], thinks: false };
  return async function* (completion, signal) {
    let dialect = known;
    const start = known;
    for (;;) {
      let hasAnswered = false;
      try {
        for await (const chunk of separateThoughts(call(server, dialect, completion, signal))) {
          const onlyThought = chunk.type === "end" && chunk.isTruncated && !hasAnswered;
          if (onlyThought && !dialect.thinks) break;
          // Only what has worked is remembered, so a bad request teaches nothing.
          if (dialect !== start) known = dialect;
          hasAnswered ||= chunk.type !== "thought";
          yield chunk;
        }
        if (hasAnswered || dialect.thinks) return;
        dialect = { ...dialect, thinks: true };
      } catch (error) {
        const failure = failureOf(error, server.key);
        const next =
          hasAnswered || failure.kind !== "rejected" ? null : nextDialect(dialect, failure, completion);
        if (next === null) throw failure;
        dialect = next;
      }
    }
  };
}

function nextDialect(dialect: Dialect, { detail }: ModelFailure, completion: Completion): Dialect | null {
  const refused = optionalFields.find(
    (field) =>
      !dialect.without.includes(field) &&
      detail.includes(field) &&
      // The answer must stay limited, so the server has to name the replacement.
      (field !== "max_tokens" || detail.includes("max_completion_tokens")),
  );
  if (refused !== undefined) return { ...dialect, without: [...dialect.without, refused] };
  const hasNextForm = completion.jsonSchema !== undefined && dialect.jsonForm < jsonForms.length - 1;
  return hasNextForm ? { ...dialect, jsonForm: dialect.jsonForm + 1 } : null;
}

async function* call(
  { url, model, key }: OpenAiServer,
  { jsonForm, without, thinks }: Dialect,
  { system, messages, tools = [], tokensMax, temperature = 0, jsonSchema }: Completion,
  signal: AbortSignal,
): AsyncGenerator<ChatChunk, void> {
  const sdk = await import("@ai-sdk/openai-compatible");
  const limitField = without.includes("max_tokens") ? "max_completion_tokens" : "max_tokens";
  const { stream } = await new sdk.OpenAICompatibleChatLanguageModel(model, {
    provider: "lyceum",
    url: ({ path }) => url + path,
    headers: key === null ? {} : { authorization: `Bearer ${key}` },
    fetch: boundedFetch,
    includeUsage: !without.includes("stream_options"),
    transformRequestBody: (body) => ({
      ...body,
      [limitField]: tokensMax + (thinks ? thoughtTokensMax : 0),
      temperature: without.includes("temperature") ? undefined : temperature,
      response_format: jsonSchema && jsonForms[jsonForm]?.(jsonSchema),
    }),
  }).doStream({
    prompt: [{ role: "system", content: system }, ...messages.map(sdkMessage)],
    tools: tools.map(({ name, description, input }) => ({
      type: "function",
      name,
      description,
      inputSchema: input,
    })),
    abortSignal: signal,
  });
  for await (const part of stream) {
    if (part.type === "error") throw part.error;
    if (part.type === "text-delta") yield { type: "text", text: part.delta };
    if (part.type === "reasoning-delta") yield { type: "thought", text: part.delta };
    if (part.type === "tool-call")
      yield { type: "toolCall", call: { id: part.toolCallId, name: part.toolName, input: part.input } };
    if (part.type === "finish") {
      if (part.finishReason.unified === "content-filter") throw new ModelFailure("cut_off", "Content filter");
      const counted = {
        inputTokens: part.usage.inputTokens.total,
        outputTokens: part.usage.outputTokens.total,
      };
      const usage = believableUsage.safeParse(counted).data ?? null;
      yield { type: "end", isTruncated: part.finishReason.unified === "length", usage };
    }
  }
}

const tokenCount = z.int().min(1).max(10_000_000);
const believableUsage = z.object({ inputTokens: tokenCount, outputTokens: tokenCount });

function sdkMessage(message: ChatMessage): SdkMessage {
  const text = { type: "text", text: message.text } as const;
  switch (message.role) {
    case "user": {
      const files = (message.images ?? []).map(
        ({ mediaType, base64 }) =>
          ({ type: "file", mediaType, data: { type: "data", data: base64 } }) as const,
      );
      return { role: "user", content: [text, ...files] };
    }
    case "assistant": {
      const calls = (message.toolCalls ?? []).map(
        ({ id, name, input }) =>
          ({ type: "tool-call", toolCallId: id, toolName: name, input: JSON.parse(input) }) as const,
      );
      return { role: "assistant", content: [text, ...calls] };
    }
    case "tool": {
      const output = { type: "text", value: message.text } as const;
      // The protocol only uses the call's id.
      return {
        role: "tool",
        content: [{ type: "tool-result", toolCallId: message.callId, toolName: "", output }],
      };
    }
  }
}

const sdkError = z
  .object({
    name: z.string(),
    message: z.string(),
    statusCode: z.number(),
    responseBody: z.string(),
    cause: z.unknown(),
  })
  .partial();

function failureOf(error: unknown, key: string | null): ModelFailure {
  if (error instanceof ModelFailure) return error;
  const {
    name = "",
    message = "",
    statusCode = 200,
    responseBody,
    cause,
  } = sdkError.safeParse(error).data ?? {};
  if (cause instanceof ModelFailure) return cause;
  const said = responseBody || message;
  // Some servers repeat the key in their errors.
  const detail = key === null ? said : said.replaceAll(key, "[key]");
  if (statusCode >= 300) return new ModelFailure(failureKindOf(statusCode), `HTTP ${statusCode}: ${detail}`);
  return new ModelFailure(/JSONParse|TypeValidation|Syntax/.test(name) ? "malformed" : "cut_off", detail);
}
