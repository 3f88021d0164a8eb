/** Cuts a model's stream into sentences and blocks, so that each can be checked before anyone sees it. */
import { withoutHidden } from "#base/folding.ts";
import type { ChatPiece } from "#engines/chat/port.ts";

export interface Segment {
  readonly kind: "prose" | "code" | "formula";
  /** The space before it. */
  readonly gap: string;
  /** Blocks include their fences. */
  readonly text: string;
}

/** Control characters could move the cursor of a terminal. */
const control = /(?![\n\t])\p{Cc}/gu;
/** A sentence keeps the citations after its period. It has only ended once something else begins. */
const sentenceEnd =
  /\n|(?:[.!?]["”)*]{0,3}(?: ?\[[\d, ]{1,12}\]){0,5}(?= {1,2}[^\s[\p{Ll}])|[。！？](?=[^[]))/gu;
const notAnEnd = /(?:^\d{1,3}|\b(?:e\.g|i\.e|vs|Dr|Mr|Ms|Fig|p))\.$/;

/** The segments of a reply. If it was cut at the token limit, the unfinished one is left out. */
export async function* segmentsOf(pieces: AsyncIterable<ChatPiece>): AsyncGenerator<Segment> {
  let rest = "";
  for await (const piece of pieces) {
    if (piece.type === "text") rest = withoutHidden(rest + piece.text).replaceAll(control, "");
    else if (piece.type === "end" && !piece.isTruncated) rest += "\n";
    for (let next = firstSegment(rest); next !== null; next = firstSegment(rest)) {
      rest = rest.slice(next.gap.length + next.text.length);
      yield next;
    }
  }
}

function firstSegment(buffer: string): Segment | null {
  const text = buffer.trimStart();
  const gap = buffer.slice(0, buffer.length - text.length);
  const fence = /^(?:```|~~~|\$\$)/.exec(text)?.[0];
  if (fence !== undefined) {
    const end = text.indexOf(fence, fence.length);
    const kind = fence === "$$" ? "formula" : "code";
    return end < 0 ? null : { kind, gap, text: text.slice(0, end + fence.length) };
  }
  for (const { 0: mark, index } of text.matchAll(sentenceEnd)) {
    const sentence = text.slice(0, index + mark.length).trimEnd();
    const isOpen = [/`/, /["“”]/].some((pair) => sentence.split(pair).length % 2 === 0);
    if (mark === "\n" || !(isOpen || notAnEnd.test(sentence))) return { kind: "prose", gap, text: sentence };
  }
  return null;
}
