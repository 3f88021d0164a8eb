/** Converts between the port's values and the messages of `tutor.proto`. */
import type { MessageInitShape } from "@bufbuild/protobuf";
import type {
  CompleteRequest,
  CompleteRequestSchema,
  CompleteResponse,
  CompleteResponseSchema,
} from "../../peer/generated/tutor.ts";
import type { ChatTarget } from "../host.ts";
import {
  type ChatChunk,
  type ChatMessage,
  type Completion,
  failureKinds,
  ModelFailure,
  thinkingLevels,
} from "../port.ts";
import type { Relayed } from "../relay.ts";

/** Enough for a few photos. */
export const messageBytesMax = 32 * 1024 * 1024;

export function encodeRequest(
  target: ChatTarget,
  {
    system,
    messages,
    tokensMax,
    temperature = 0,
    thinking = "low",
    tools = [],
    jsonSchema,
    caller,
  }: Completion,
): MessageInitShape<typeof CompleteRequestSchema> {
  return {
    ...encodeTarget(target),
    system,
    messages: messages.map((message) => ({
      ...message,
      images: message.role === "user" ? [...(message.images ?? [])] : [],
      toolCalls: message.role === "assistant" ? [...(message.toolCalls ?? [])] : [],
    })),
    tokensMax,
    temperature,
    thinking,
    tools: tools.map((tool) => ({ ...tool, input: JSON.stringify(tool.input) })),
    jsonSchema: jsonSchema === undefined ? "" : JSON.stringify(jsonSchema),
    caller,
  };
}

export function encodeTarget(target: ChatTarget) {
  if (target === null) return {};
  return "url" in target
    ? { server: { ...target, key: target.key ?? undefined } }
    : { storedModel: { ...target, adapter: target.adapter ?? undefined } };
}

export function decodeRequest(request: CompleteRequest): [ChatTarget, Completion] {
  const { system, tokensMax, temperature, jsonSchema, caller } = request;
  const messages = request.messages.map(({ role, text, images, toolCalls, callId }): ChatMessage => {
    if (role === "tool") return { role, text, callId };
    return role === "assistant" ? { role, text, toolCalls } : { role: "user", text, images };
  });
  const tools = request.tools.map((tool) => ({ ...tool, input: JSON.parse(tool.input) }));
  const thinking = thinkingLevels.find((level) => level === request.thinking) ?? "low";
  const completion = { system, messages, tokensMax, temperature, thinking, tools, ...(caller && { caller }) };
  return [
    decodeTarget(request),
    jsonSchema === "" ? completion : { ...completion, jsonSchema: JSON.parse(jsonSchema) },
  ];
}

export function decodeTarget({
  server,
  storedModel,
}: Pick<CompleteRequest, "server" | "storedModel">): ChatTarget {
  if (server !== undefined) return { url: server.url, model: server.model, key: server.key ?? null };
  return storedModel === undefined ? null : { file: storedModel.file, adapter: storedModel.adapter ?? null };
}

export function encodeChunk(chunk: Relayed): MessageInitShape<typeof CompleteResponseSchema> {
  switch (chunk.type) {
    case "queued":
      return { chunk: { case: "queued", value: chunk.place } };
    case "text":
    case "thought":
      return { chunk: { case: chunk.type, value: chunk.text } };
    case "toolCall":
      return { chunk: { case: "toolCall", value: chunk.call } };
    case "end":
      return {
        chunk: { case: "end", value: { isTruncated: chunk.isTruncated, usage: chunk.usage ?? undefined } },
      };
    case "failure":
      return { chunk: { case: "failure", value: chunk } };
  }
}

/** Throws if the chunk is a failure. */
export function decodeChunk({ chunk }: CompleteResponse): ChatChunk {
  switch (chunk.case) {
    case "queued":
      return { type: "queued", place: chunk.value };
    case "text":
    case "thought":
      return { type: chunk.case, text: chunk.value };
    case "toolCall":
      return { type: "toolCall", call: chunk.value };
    case "end":
      return { type: "end", isTruncated: chunk.value.isTruncated, usage: chunk.value.usage ?? null };
    default:
      throw new ModelFailure(
        failureKinds.find((kind) => kind === chunk.value?.kind) ?? "malformed",
        chunk.value?.detail,
      );
  }
}
