/** Some servers send a reasoning model's thoughts as text, in `<think>` tags at the start of the answer. */
import type { ChatPiece } from "./port.ts";

const [opening, closing] = ["<think>", "</think>"];

/** Turns that text into `thought` pieces. A tag can be split across pieces. */
export async function* separateThoughts(pieces: AsyncIterable<ChatPiece>): AsyncGenerator<ChatPiece, void> {
  let state: "start" | "thinking" | "answering" = "start";
  let held = "";
  for await (const piece of pieces) {
    if (piece.type !== "text" || state === "answering") {
      if (piece.type === "end" && state === "start" && held !== "") yield { type: "text", text: held };
      yield piece;
      continue;
    }
    held += piece.text;
    if (state === "start" && held.trimStart().startsWith(opening)) state = "thinking";
    if (state === "thinking") {
      yield { type: "thought", text: piece.text };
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
