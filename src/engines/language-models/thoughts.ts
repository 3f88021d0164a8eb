/** Some servers send a reasoning model's thoughts as text, in `<think>` tags at the start of the answer. */
import { type ChatChunk, ModelFailure } from "./port.ts";

const openings = ["<think>", "<thinking>"];
const closing = /<\/think(ing)?>/;
const tagLengthMax = "</thinking>".length;

/** What a model's last answer has shown. */
export interface ThoughtHabit {
  /** Whether the model's chat template already has `<think>`. Its answer then starts with thoughts, and only `</think>` reveals that. */
  omitsOpening: boolean;
}

/** Turns that text into `thought` chunks. A tag can be split across chunks. Throws if thoughts have gone out as text. */
export async function* separateThoughts(
  chunks: AsyncIterable<ChatChunk>,
  habit: ThoughtHabit,
): AsyncGenerator<ChatChunk, void> {
  let state: "start" | "thinking" | "unsure" | "answering" = habit.omitsOpening ? "unsure" : "start";
  let held = "";
  for await (const chunk of chunks) {
    if (chunk.type !== "text") {
      const isAnswer =
        state === "start" || (state === "unsure" && chunk.type === "end" && !chunk.isTruncated);
      if (chunk.type === "end" && isAnswer && held !== "") {
        if (state === "unsure") habit.omitsOpening = false;
        yield { type: "text", text: held };
      }
      yield chunk;
      continue;
    }
    if (state === "answering") {
      held = held.slice(-tagLengthMax) + chunk.text;
      requireNoClosing(held, habit);
      yield chunk;
      continue;
    }
    held += chunk.text;
    if (state === "start" && openings.some((tag) => held.trimStart().startsWith(tag))) state = "thinking";
    if (state !== "start") {
      yield { type: "thought", text: chunk.text };
      const end = closing.exec(held);
      if (end === null) continue;
      held = held.slice(end.index + end[0].length);
      state = "start";
    }
    held = held.trimStart();
    if (openings.some((tag) => tag.startsWith(held))) continue;
    state = "answering";
    requireNoClosing(held, habit);
    yield { type: "text", text: held };
  }
}

function requireNoClosing(text: string, habit: ThoughtHabit): void {
  if (!closing.test(text)) return;
  habit.omitsOpening = true;
  throw new ModelFailure(
    "malformed",
    "The answer began with the model's thoughts. Turn on the server's reasoning parser.",
  );
}
