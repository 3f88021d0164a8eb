/** What outlines and slides are written with. Nothing in this folder knows the database. */
import { hash } from "node:crypto";
import { type ChatModel, type ChatRequest, ModelFailure } from "#engines/chat/port.ts";
import { loadPrompt } from "#engines/chat/prompts.ts";
import type { IndexedPassage } from "#slices/search/api.ts";

export interface Writer {
  /** Without one, slides are made from the words of the outline and the materials. */
  readonly chat: ChatModel | null;
  readonly passages: readonly IndexedPassage[];
  /** The instructor's topic or wishes. */
  readonly prompt: string;
  readonly signal: AbortSignal;
}

export const passagesPerSlideMax = 12;

/** The same on every node, as long as the text doesn't change. */
export function passageIdOf({ text }: IndexedPassage): string {
  return hash("sha256", text, "base64url").slice(0, 12);
}

/** A request with a file from `prompts/`. Make `parts` with `tagged`. */
export function requestFor(
  { signal }: Writer,
  name: string,
  parts: readonly string[],
): Omit<ChatRequest, "tokensMax"> {
  const prompt = loadPrompt(new URL(`prompts/${name}.md`, import.meta.url));
  const text = parts.filter((part) => part !== "").join("\n");
  return { prompt: prompt.id, system: prompt.render(), messages: [{ role: "user", text }], signal };
}

/** Tells the instructor why the model's work is missing. Other errors are thrown. */
export function whyModelFailed(error: unknown): string {
  if (!(error instanceof ModelFailure)) throw error;
  return `The chat model gave no usable answer. ${error.message}`;
}

/** Cuts a text between words, if it has any. */
export function clipped(text: string, lengthMax: number): string {
  return text.length <= lengthMax
    ? text
    : `${text
        .slice(0, lengthMax - 1)
        .replace(/\s\S{0,30}$/, "")
        .toWellFormed()}…`;
}
