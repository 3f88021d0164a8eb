/** Tells providers which beginnings of a request will be sent again, so that they charge less for them. */
import type { LanguageModelV4Message } from "@ai-sdk/provider";
import type { JsonObject } from "#base/json.ts";
import type { ChatServer, Provider } from "./providers.ts";

/**
 * Where they end: after the instructions, after the first message, which other people's requests can share, and after the
 * earlier turns of the conversation.
 */
function markedPlaces(messages: readonly { readonly role: string }[], marksReplies: boolean): number[] {
  const earlier = messages.slice(0, -1);
  const last = earlier.findLastIndex(({ role }) => marksReplies || role !== "assistant");
  return [0, 1, last].filter((at) => at <= last);
}

/** For a provider's own library. */
export function withCacheMarks(
  prompt: LanguageModelV4Message[],
  { cacheMark, marksParts }: Provider,
  model: string,
): LanguageModelV4Message[] {
  const providerOptions = cacheMark?.(model);
  if (providerOptions === undefined) return prompt;
  const places = markedPlaces(prompt, !marksParts);
  const withLastMarked = <Part>(parts: readonly Part[]) =>
    parts.map((part, at) => (at === parts.length - 1 ? { ...part, providerOptions } : part));
  return prompt.map((message, at) => {
    if (!places.includes(at)) return message;
    if (!marksParts || message.role === "system") return { ...message, providerOptions };
    if (message.role === "user") return { ...message, content: withLastMarked(message.content) };
    return message.role === "tool" ? { ...message, content: withLastMarked(message.content) } : message;
  });
}

interface CompatibleMessage {
  readonly role: string;
  readonly content: string | readonly JsonObject[] | null;
}

/** For the chat completions protocol. Through OpenRouter, Claude only caches up to a marked text. */
export function withCacheControl(
  messages: readonly CompatibleMessage[],
  { url, model }: ChatServer,
): readonly CompatibleMessage[] {
  if (!/(^|\.)openrouter\.ai$/.test(new URL(url).hostname) || !model.includes("anthropic/")) return messages;
  const places = markedPlaces(messages, false);
  return messages.map((message, at) => {
    const { content } = message;
    if (!places.includes(at) || !content) return message;
    const parts = typeof content === "string" ? [{ type: "text", text: content }] : content;
    const mark = { cache_control: { type: "ephemeral" } };
    return { ...message, content: parts.map((part) => (part.type === "text" ? { ...part, ...mark } : part)) };
  });
}
