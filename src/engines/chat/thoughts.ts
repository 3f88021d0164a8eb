/** Some servers send a reasoning model's thoughts as text, in `<think>` tags at the start of the answer. */
import type { ChatChunk } from "./port.ts";

const [opening, closing] = ["<think>", "</think>"];

/** Turns that text into `thought` chunks. A tag can be split across chunks. */
export async function* separateThoughts(chunks: AsyncIterable<ChatChunk>): AsyncGenerator<ChatChunk, void> {
  let state: "start" | "thinking" | "answering" = "start";
  let held = "";
  for await (const chunk of chunks) {
    if (chunk.type !== "text" || state === "answering") {
      if (chunk.type === "end" && state === "start" && held !== "") yield { type: "text", text: held };
      yield chunk;
      continue;
    }
    held += chunk.text;
    if (state === "start" && held.trimStart().startsWith(opening)) state = "thinking";
    if (state === "thinking") {
      yield { type: "thought", text: chunk.text };
      const end = held.indexOf(closing);
      held = held.slice(end === -1 ? -closing.length : end + closing.length);
      if (end === -1) continue;
      state = "start";
    }
    held = held.trimStart();
    if (opening.startsWith(held)) continue;
    state = "answering";
    yield { type: "text", text: held };
  }
}
