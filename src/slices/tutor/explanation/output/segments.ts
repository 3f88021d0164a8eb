/** Cuts a model's stream into sentences and blocks, so that each can be checked before anyone sees it. */
import { tameText, withoutHidden } from "#base/folding.ts";
import { type ChatPiece, ModelFailure } from "#engines/chat/port.ts";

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

/** An unfinished sentence is read again for every piece. A reply can outgrow its tokens when names are put back. */
const charactersMax = { sentence: 1_000, reply: 8_000 };

/** The segments of a reply. If it was cut at the token limit, the unfinished one is left out. */
export async function* segmentsOf(pieces: AsyncIterable<ChatPiece>): AsyncGenerator<Segment> {
  let rest = "";
  let characters = 0;
  for await (const piece of pieces) {
    const before = rest;
    if (piece.type === "text") {
      characters += piece.text.length;
      if (characters > charactersMax.reply) throw new ModelFailure("endless");
      rest = withoutHidden(rest + piece.text).replaceAll(control, "");
    } else if (piece.type === "end" && !piece.isTruncated) rest += "\n";
    if (rest === before) continue;
    for (let next = firstSegment(rest); next !== null; next = firstSegment(rest)) {
      rest = rest.slice(next.gap.length + next.text.length);
      yield { ...next, text: tameText(next.text) };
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
  let [read, isInCode, isInQuote] = [0, false, false];
  for (const { 0: mark, index } of text.matchAll(sentenceEnd)) {
    for (; read < index + mark.length; read++) {
      if (text[read] === "`") isInCode = !isInCode;
      if ('"“”'.includes(text.charAt(read))) isInQuote = !isInQuote;
    }
    const sentence = text.slice(0, read).trimEnd();
    if (mark === "\n" || !(isInCode || isInQuote || notAnEnd.test(sentence.slice(-8))))
      return { kind: "prose", gap, text: sentence };
  }
  if (text.length > charactersMax.sentence) throw new ModelFailure("endless");
  return null;
}
