/** Finds what the course has on a question, and passes it through the gate. */

import type { Chunks } from "../pipeline/chunks.ts";
import type { AnswerOptions, Message, Tools, Wish } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { type Found, searchInContext } from "./context.ts";
import { closeness, type Gate, gate } from "./gate.ts";
import { reranked } from "./rerank.ts";

export interface Evidence extends Found {
  /** What the student wrote. */
  readonly asked: string;
  readonly wish: Wish;
  readonly gate: Gate;
}

/** A message that only asks for an answer. */
export function plainQuestion(text: string): Message {
  return { text, wish: "answer", topic: text };
}

/** Searches for a message, together with whatever it refers to. */
export async function* findEvidence(
  message: Message,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Evidence> {
  const found = yield* traced(
    tools,
    "retrieve",
    async () => reranked(await searchInContext(message, tools, options), tools),
    ({ retrieved: { passages } }) => (passages.length === 1 ? "1 passage" : `${passages.length} passages`),
  );
  const { retrieved } = found;
  const measure = retrieved.relevance === null ? "words" : "meaning";
  const decision = yield* traced(
    tools,
    "gate",
    () => gate(retrieved, found.question),
    (result) => `${result.replace("_", " ")}, ${closeness(retrieved).toFixed(2)} by ${measure}`,
  );
  return { ...found, asked: message.text, wish: message.wish, gate: decision };
}
