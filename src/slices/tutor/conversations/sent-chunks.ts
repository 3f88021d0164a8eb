/** The pipeline's chunks as clients get them: one stream of text, whoever writes it. */
import { placeName } from "#shared/place-address.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import type { Chunk } from "../pipeline/chunks.ts";

/** Returns a function for the chunks of one answer, in order. */
export function chunkSender() {
  const chunks: Chunk[] = [];
  let byModel = false;
  return function* send(chunk: Chunk) {
    chunks.push(chunk);
    const text = chunk.explanation ?? chunk.text;
    if (text !== undefined && byModel !== (chunk.explanation !== undefined)) {
      byModel = !byModel;
      yield { byModel };
    }
    if (chunk.explanation !== undefined) yield { text: chunk.explanation };
    // Clients take `provisional` for the end of an answer.
    else if (!chunk.provisional?.isUnfinished) yield chunk;
    if (chunk.verdict === undefined || !byModel) return;
    const { citations, outside } = wholeAnswer(chunks);
    const lines = [
      ...citations.map(
        ({ number, title, place }) => [number, [title, placeName(place)].filter(Boolean).join(", ")] as const,
      ),
      ...outside.map(({ number, url }) => [number, url] as const),
    ];
    const list = lines.sort(([one], [other]) => one - other).map(([number, name]) => `[${number}] ${name}`);
    if (list.length > 0) yield { text: `\n\n${list.join("\n")}` };
  };
}
