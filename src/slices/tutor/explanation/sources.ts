/** What the model gets to read, and how that becomes citations. The model never writes a citation or chooses one. */
import { withoutInjections } from "#engines/chat/untrusted.ts";
import { withoutBold } from "#engines/prose/defined-terms.ts";
import { fillerIn } from "#engines/prose/filler.ts";
import { blockQuote, type Part, partsOf } from "#engines/prose/parts.ts";
import { sentenceGap, sharedCount, termsOf } from "#engines/prose/wording.ts";
import type { WebResult } from "#engines/web-search/port.ts";
import type { Passage } from "#slices/search/api.ts";
import { checkedCitations } from "../pipeline/citations.ts";
import type { Citation, Piece } from "../pipeline/pieces.ts";
import type { AnswerOptions, Tools } from "../pipeline/tools.ts";
import type { Excerpt } from "../quotation/excerpts.ts";
import type { Statement } from "./output/checked-reply.ts";
import { withCitation } from "./output/markup.ts";
import { UnusableReply } from "./request.ts";

export interface Source {
  /** As the model reads it. */
  readonly text: string;
  readonly origin: Passage | WebResult;
}

/** How many characters of sources a model gets. */
export interface Budget {
  readonly each: number;
  readonly all: number;
}

const charactersMax = { question: 2_000, selection: 1_000, attachment: 3_000, quote: 300 };

const isPassage = (origin: Source["origin"]): origin is Passage => "sourceId" in origin;

/** The first excerpts that fit the budget, each with as much of the text around it as there is room for. */
export function sourcesFrom(excerpts: readonly Excerpt[], budget: Budget): Source[] {
  const sources: Source[] = [];
  let room = budget.all;
  for (const [, same] of Map.groupBy(excerpts, ({ passage }) => passage.id)) {
    const [first] = same;
    if (first === undefined) continue;
    const parts = widened(
      first.passage,
      same.flatMap((each) => each.parts),
      Math.min(budget.each, room),
    );
    const text = withoutInjections(withoutBold(blockQuote(parts).replaceAll(/^> ?/gm, "")));
    if (text.length > room && sources.length > 0) continue;
    sources.push({ text: text.slice(0, budget.all), origin: first.passage });
    room -= text.length;
  }
  return sources;
}

/** An excerpt with the nearest parts of its passage, but without exercises, which a model would solve. */
function widened(passage: Passage, core: readonly Part[], room: number): Part[] {
  const all = partsOf(passage.markdown);
  const filler = fillerIn(all, passage.heading);
  const inCore = [...all.keys()].filter((at) => core.some(({ text }) => text === all[at]?.text));
  const distance = (part: Part) => Math.min(...inCore.map((at) => Math.abs(at - all.indexOf(part))));
  const taken = new Set<Part>();
  let used = 0;
  for (const part of all.toSorted((one, other) => distance(one) - distance(other))) {
    const isOptional = distance(part) > 0;
    if (isOptional && (filler.has(part) || part.markdown.startsWith("!["))) continue;
    used += part.markdown.length;
    if (isOptional && used > room) break;
    taken.add(part);
  }
  return all.filter((part) => taken.has(part));
}

/** The question as the model reads it. People who paste a lot ask at the start or at the end. */
export function questionText(question: string): string {
  const half = charactersMax.question / 2;
  return withoutInjections(
    question.length <= 2 * half ? question : `${question.slice(0, half)}\n…\n${question.slice(-half)}`,
  );
}

/** What the student selected or attached, as the model reads it. */
export function workText({ selectedText = "", attachmentText = "" }: AnswerOptions): string {
  const parts = [
    selectedText.slice(0, charactersMax.selection),
    attachmentText.slice(0, charactersMax.attachment),
  ];
  return withoutInjections(parts.join("\n\n")).trim();
}

/** Tells the student if the model didn't get all of their file. */
export function* attachmentNote({ attachmentText = "" }: AnswerOptions): Generator<Piece> {
  if (attachmentText.length > charactersMax.attachment)
    yield {
      explanation: "\n\nI only read the start of your file. To ask about a later part, paste it here.",
    };
}

const withdrawn = () => new UnusableReply("A material changed while the explanation was being written.");

/** Throws `UnusableReply` if a source was changed or withdrawn. A model can use a source without it being cited. */
export async function requireReadable(origins: readonly Source["origin"][], tools: Tools): Promise<void> {
  const passages = origins.filter(isPassage);
  if ((await tools.stillReadable(passages)).length < passages.length) throw withdrawn();
}

/**
 * Returns a function that turns each statement into pieces. A place that the quotation cites keeps its number. Any
 * other gets the next one, and its citation arrives before the sentence.
 */
export function citing(
  sources: readonly Source[],
  given: readonly Citation[],
  tools: Tools,
): (statement: Statement) => Promise<Piece[]> {
  const origins = sources.map(({ origin }) => origin);
  const numbers = new Map<Source["origin"], number>();
  for (const passage of origins.filter(isPassage)) {
    const known = given.find(
      ({ sourceId, place, heading }) =>
        sourceId === passage.sourceId && place === passage.place && heading === passage.heading,
    );
    if (known !== undefined) numbers.set(passage, known.number);
  }
  let highest = Math.max(0, ...given.map(({ number }) => number));
  let last: Statement | null = null;

  async function newCitation(origin: Source["origin"], claim: string): Promise<Piece> {
    const [number, quote] = [++highest, closestSentence(origin.text, claim)];
    numbers.set(origin, number);
    if (!isPassage(origin)) return { outside: { number, title: origin.title, url: origin.url, quote } };
    const [citation] = await checkedCitations([{ number, role: "source", passage: origin, quote }], tools);
    if (citation === undefined) throw withdrawn();
    return { citation };
  }

  return async (statement) => {
    await requireReadable(origins, tools);
    const origin = statement.source === null ? undefined : origins[statement.source];
    const pieces =
      origin === undefined || numbers.has(origin) ? [] : [await newCitation(origin, statement.text)];
    const number = origin && numbers.get(origin);
    const gap = last === null ? "" : gapBetween(last, statement);
    last = statement;
    return [
      ...pieces,
      { explanation: gap + (number ? withCitation(statement.text, number) : statement.text) },
    ];
  };
}

function gapBetween(last: Statement, next: Statement): string {
  return last.kind === "prose" && next.kind === "prose" ? next.gap || " " : "\n\n";
}

function closestSentence(text: string, claim: string): string {
  const terms = termsOf(claim);
  const sentences = withoutInjections(text)
    .split(sentenceGap)
    .map((sentence) => sentence.trim())
    .filter((sentence) => sentence !== "" && text.includes(sentence));
  const counts = sentences.map((sentence) => sharedCount(terms, termsOf(sentence)));
  return (sentences[counts.indexOf(Math.max(...counts))] ?? text).slice(0, charactersMax.quote);
}
