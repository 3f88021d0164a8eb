/** What the model gets to read, and how that becomes citations. The model never writes a citation's quote or address. */

import { withoutOrders } from "#engines/chat/untrusted.ts";
import { sentenceGap, sharedCount, termsOf } from "#engines/prose/wording.ts";
import type { WebResult } from "#engines/web-search/port.ts";
import type { Passage } from "#slices/search/api.ts";
import { checkedCitations } from "../pipeline/citations.ts";
import type { Piece } from "../pipeline/pieces.ts";
import type { AnswerOptions, Tools } from "../pipeline/tools.ts";
import type { Statement } from "./output/checked-reply.ts";
import { withCitations } from "./output/markup.ts";
import { UnusableReply } from "./request.ts";

export type Source = Passage | WebResult;

/** With these limits, a usual request fits the 4,096 tokens that local servers allow by default. */
export const sourcesMax = 5;
const lettersMax = { source: 1_500, question: 2_000, selection: 1_000, attachment: 3_000, quote: 300 };

export const isPassage = (source: Source): source is Passage => "sourceId" in source;

/** A source as the model reads it. */
export function sourceText(source: Source): string {
  const text = isPassage(source)
    ? `${headingOf(source)}\n${source.markdown}`
    : `${source.title}\n${source.text}`;
  return withoutOrders(text.slice(0, lettersMax.source));
}

/** The name by which students know a passage. */
export const headingOf = ({ heading, title }: Passage) => heading || title;

/** The question as the model reads it. People who paste a lot ask at the start or at the end. */
export function questionText(question: string): string {
  const half = lettersMax.question / 2;
  return withoutOrders(
    question.length <= 2 * half ? question : `${question.slice(0, half)}\n…\n${question.slice(-half)}`,
  );
}

/** What the student selected or attached, as the model reads it. */
export function workText({ selectedText = "", attachmentText = "" }: AnswerOptions): string {
  const parts = [selectedText.slice(0, lettersMax.selection), attachmentText.slice(0, lettersMax.attachment)];
  return withoutOrders(parts.join("\n\n")).trim();
}

/** Tells the student if the model didn't get all of their file. */
export function* attachmentNote({ attachmentText = "" }: AnswerOptions): Generator<Piece> {
  if (attachmentText.length > lettersMax.attachment)
    yield { text: "\n\nI only read the start of your file. To ask about a later part, paste it here." };
}

const withdrawn = () => new UnusableReply("A material changed while the answer was being written.");

/** Throws `UnusableReply` if a source was changed or withdrawn. A model can use a source without citing it. */
export async function requireReadable(sources: readonly Source[], tools: Tools): Promise<void> {
  const passages = sources.filter(isPassage);
  if ((await tools.stillReadable(passages)).length < passages.length) throw withdrawn();
}

/**
 * Returns a function that turns each statement of an answer into pieces. Sources are numbered in the order of their
 * first use, and a citation arrives before the text that refers to it.
 */
export function citing(sources: readonly Source[], tools: Tools): (statement: Statement) => Promise<Piece[]> {
  const cited: Source[] = [];
  let last: Statement | null = null;
  return async (statement) => {
    await requireReadable(sources, tools);
    const used = statement.sources.flatMap((at) => sources[at] ?? []);
    const pieces: Piece[] = [];
    for (const source of used.filter((each) => !cited.includes(each))) {
      const number = cited.push(source);
      const quote = closestSentence(source.text, statement.text);
      if (isPassage(source)) {
        const [citation] = await checkedCitations(
          [{ number, role: "source", passage: source, quote }],
          tools,
        );
        if (citation === undefined) throw withdrawn();
        pieces.push({ citation });
      } else pieces.push({ outside: { number, title: source.title, url: source.url, quote } });
    }
    const numbers = used.map((source) => cited.indexOf(source) + 1).sort();
    const gap = last === null ? "" : gapBetween(last, statement);
    last = statement;
    return [...pieces, { text: gap + withCitations(statement.text, numbers) }];
  };
}

function gapBetween(last: Statement, next: Statement): string {
  return last.kind === "prose" && next.kind === "prose" ? next.gap || " " : "\n\n";
}

function closestSentence(text: string, claim: string): string {
  const terms = termsOf(claim);
  const sentences = withoutOrders(text)
    .split(sentenceGap)
    .map((sentence) => sentence.trim())
    .filter((sentence) => sentence !== "" && text.includes(sentence));
  const counts = sentences.map((sentence) => sharedCount(terms, termsOf(sentence)));
  return (sentences[counts.indexOf(Math.max(...counts))] ?? text).slice(0, lettersMax.quote);
}
