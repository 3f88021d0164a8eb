/** Everything that a model writes for a student passes through here. The model is treated as hostile. */
import type { ChatRequest } from "#engines/chat/port.ts";
import { hasPhrase, sharedCount, shareIn, termsOf, wordsOf } from "#engines/prose/wording.ts";
import { labelAtStart, type Model, UnusableReply } from "../request.ts";
import { hasCarrier, requireNoPrompt } from "./leaks.ts";
import { fencedBlock, proseOf, readSentence } from "./markup.ts";
import { type Segment, segmentsOf } from "./segments.ts";

/** A segment that may be shown. Its text has no citations. */
export interface Statement extends Segment {
  /** The position of the source that has most of its words, from 0. Null if none has enough. */
  readonly source: number | null;
}

/** What a reply may draw on. */
export interface Grounds {
  readonly sources: readonly string[];
  /** The question, and whatever came with it. */
  readonly context: string;
  /** More of the course. A name or function that isn't even in here comes from the model's memory. */
  readonly background?: string;
  /** If the reply is in another language than the sources, it can't have many of their words. */
  readonly isTranslated?: boolean;
  /** If nothing calls for an example or a calculation, a number that the course doesn't have is from memory. */
  readonly forbidsNewNumbers?: boolean;
}

/** The share of a sentence's terms that must come from its grounds. Low, because good explanations use new words. */
const familiarShareMin = 0.25;
/** A sentence with this much of an earlier one repeats it. */
const repeatShare = 0.9;
const sentenceCharactersMax = 700;
const quotedWordsMin = 4;
/** Explanations count with small numbers, and courses often spell them out. */
const smallNumberMax = 12;

/**
 * Streams the statements of a reply that pass the checks. Nothing comes before the first one that rests on a source. It
 * ends where the model begins to repeat itself or to continue our prompt. Throws `UnusableReply` if nothing is left, if
 * most is dropped, or if the model answers from memory.
 */
export async function* checkedReply(
  model: Model,
  request: ChatRequest,
  grounds: Grounds,
): AsyncGenerator<Statement> {
  const given = [...grounds.sources, grounds.context].join("\n");
  const check = checker(grounds, given);
  const seen: string[] = [];
  const held: Statement[] = [];
  let [shown, dropped] = [0, 0];
  let skippedGap = "";
  for await (const segment of segmentsOf(model.chat.stream(request))) {
    if (seen.some((earlier) => repeats(segment.text, earlier)) || segment.text.search(labelAtStart) === 0)
      break;
    seen.push(segment.text);
    requireNoPrompt(seen.slice(-8).join(" "), request, given);
    const gap = segment.gap.includes("\n") ? segment.gap : skippedGap || segment.gap;
    const statement = check(segment);
    skippedGap = statement === null ? gap : "";
    if (statement === null) dropped++;
    else held.push({ ...statement, gap });
    // "For example:" waits for what it introduces.
    if (statement === null || statement.text.endsWith(":")) continue;
    if (shown === 0 && held.every(({ source }) => source === null)) continue;
    shown += held.length;
    yield* held.splice(0);
  }
  if (shown === 0 || dropped > shown)
    throw new UnusableReply("The model's answer wasn't based on the course.");
}

function repeats(text: string, earlier: string): boolean {
  const words = new Set(wordsOf(text));
  const others = new Set(wordsOf(earlier));
  return words.size > 3 && sharedCount(words, others) >= repeatShare * Math.max(words.size, others.size);
}

function checker(grounds: Grounds, given: string): (segment: Segment) => Statement | null {
  const { sources, background = "", isTranslated = false } = grounds;
  const sourceTerms = sources.map(termsOf);
  const familiar = termsOf(given);
  const known = new Set(wordsOf(`${given}\n${background}`));
  const knownNumbers = new Set(`${given}\n${background}`.match(/\d+/g));
  return (segment) => {
    if (hasCarrier(segment.text, given) || imitatesMarkup(segment, given)) return null;
    const text = segment.kind === "prose" ? checkedSentence(segment.text, given) : fencedBlock(segment);
    if (text === null) return null;
    const terms = termsOf(text);
    const isFamiliar = isTranslated
      ? sharedCount(terms, familiar) > 0
      : shareIn(terms, familiar) >= familiarShareMin;
    if (segment.kind === "prose" && !isFamiliar && !isConnective(text)) return null;
    const numbers =
      grounds.forbidsNewNumbers && segment.kind === "prose" ? proseOf(text).match(/\d+/g) : null;
    if (numbers?.some((number) => Number(number) > smallNumberMax && !knownNumbers.has(number))) return null;
    // German capitalizes every noun.
    const names = [...functionsIn(text), ...(isTranslated || segment.kind !== "prose" ? [] : namesIn(text))];
    if (names.some((name) => wordsOf(name).some((word) => !known.has(word))))
      throw new UnusableReply("The model answered from memory, not from the course.");
    if (segment.kind !== "prose") return { ...segment, text, source: null };
    const counts = sourceTerms.map((source) => sharedCount(terms, source));
    const most = Math.max(...counts);
    const isSupported = isTranslated ? isFamiliar : most >= Math.max(2, familiarShareMin * terms.size);
    return { ...segment, text, source: isSupported ? counts.indexOf(most) : null };
  };
}

function checkedSentence(markdown: string, given: string): string | null {
  const text =
    markdown.length > sentenceCharactersMax ? null : readSentence(markdown.replace(/^Answer: /, ""));
  if (text === null || text.trim() === "") return null;
  const prose = proseOf(text);
  return hasCarrier(prose) || hasInventedReference(text, prose, given) || isBabble(prose) ? null : text;
}

/** A heading, or a tag that the course doesn't have. Models take those from prompts that they were trained on. */
function imitatesMarkup({ kind, text }: Segment, given: string): boolean {
  const tags = text.match(/[<‹]\/?\|?[a-z_]{2,20}\|?>/gi) ?? [];
  return (kind === "prose" && text.startsWith("#")) || tags.some((tag) => !given.includes(tag));
}

/** The functions and modules that a text uses, without those that it defines. */
function functionsIn(text: string): string[] {
  const defined: readonly string[] = text.match(/(?<=\b(?:def|function|class) )\w{1,40}/g) ?? [];
  const used = text.match(/\b[a-z_]\w{2,40}(?=\((?!s\)))|(?<=^import )\w{1,40}/gim) ?? [];
  return used.filter((name) => !defined.includes(name));
}

/** Capitalized words in the middle of a sentence, and years. What is in quotation marks is only an example. */
function namesIn(text: string): string[] {
  const prose = proseOf(text).replaceAll(/["“][^"“”]{1,200}["”]/g, "");
  return prose.match(/(?<=\p{Ll},? )\p{Lu}\p{Ll}{2,30}|(?<=\b[Ii]n )(?:1[5-9]|20)\d\d\b/gu) ?? [];
}

/** A quotation, or the number of a page or source, that the model wasn't given. */
function hasInventedReference(text: string, prose: string, given: string): boolean {
  const quotes = (prose.match(/["“«„][^"“”«»„]{1,700}["”»“]/g) ?? []).filter(
    (quote) => wordsOf(quote).length >= quotedWordsMin,
  );
  const places = prose.match(/\b(?:page|slide|chapter|section|source|passage) \d{1,5}/gi) ?? [];
  const blockQuote = /^[-*+\d.) ]{0,9}>/.test(text) ? [text] : [];
  return [...quotes, ...places, ...blockQuote].some((phrase) => !hasPhrase(given, phrase));
}

function isBabble(text: string): boolean {
  const words = wordsOf(text);
  return words.length > 3 * new Set(words).size;
}

/** Holds an answer together without saying anything about the subject. */
function isConnective(text: string): boolean {
  const isShort = wordsOf(text).length <= 12;
  return /^(?:yes|no|not quite)[.!]$|^[-|: ]{3,200}$/i.test(text) || (isShort && /[:?]\*{0,2}$/.test(text));
}
