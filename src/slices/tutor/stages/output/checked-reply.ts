/** Everything that a model writes for a student passes through here. The model is treated as hostile. */
import type { ChatRequest } from "#engines/chat/port.ts";
import { hasPhrase, sharedCount, shareIn, termsOf, wordsOf } from "#engines/prose/wording.ts";
import { type Model, UnusableReply } from "../request.ts";
import { hasCarrier, requireNoPrompt } from "./leaks.ts";
import { fencedBlock, readSentence, type Sentence } from "./markup.ts";
import { type Segment, segmentsOf } from "./segments.ts";

/** A segment that may be shown. Its text has no citations. */
export interface Statement extends Segment {
  /** The positions of the sources that it rests on, from 0. */
  readonly sources: readonly number[];
}

/** What a reply may draw on. */
export interface Grounds {
  readonly sources: readonly string[];
  /** The question, and whatever came with it. */
  readonly context: string;
}

/** The share of a sentence's terms that must come from its grounds. Low, because good explanations use new words. */
const familiarShareMin = 0.25;
/** A sentence without a citation gets one if a source has this much of it. */
const attributedShareMin = 0.6;
const sentenceLettersMax = 700;
const repeatsMax = 2;
const quotedWordsMin = 4;

/**
 * Streams the statements of a reply that pass the checks. Nothing comes before the first one that rests on a source.
 * Throws `UnusableReply` if there is none, if most are dropped, or if the model loops or repeats its prompt.
 */
export async function* checkedReply(
  model: Model,
  request: ChatRequest,
  grounds: Grounds,
): AsyncGenerator<Statement> {
  const given = [...grounds.sources, grounds.context].join("\n");
  const check = checker(grounds.sources, given);
  const seen: string[] = [];
  const held: Statement[] = [];
  let [shown, dropped, repeats] = [0, 0, 0];
  let skippedGap = "";
  for await (const segment of segmentsOf(model.chat.stream(request))) {
    const isRepeat = wordsOf(segment.text).length > 3 && seen.includes(segment.text);
    if (isRepeat && ++repeats > repeatsMax) throw new UnusableReply("The model kept repeating itself.");
    seen.push(segment.text);
    requireNoPrompt(seen.slice(-8).join(" "), request.system, given);
    const gap = segment.gap.includes("\n") ? segment.gap : skippedGap || segment.gap;
    const statement = isRepeat ? null : check(segment);
    skippedGap = statement === null ? gap : "";
    if (statement === null) dropped++;
    else held.push({ ...statement, gap });
    // "For example:" waits for what it introduces.
    if (statement === null || statement.text.endsWith(":")) continue;
    if (shown === 0 && held.every(({ sources }) => sources.length === 0)) continue;
    shown += held.length;
    yield* held.splice(0);
  }
  if (shown === 0 || dropped > shown)
    throw new UnusableReply("The model's answer wasn't based on the sources.");
}

function checker(sources: readonly string[], given: string): (segment: Segment) => Statement | null {
  const sourceTerms = sources.map(termsOf);
  const familiar = termsOf(given);
  return (segment) => {
    if (hasCarrier(segment.text, given)) return null;
    if (segment.kind !== "prose") {
      const text = fencedBlock(segment);
      return text === null ? null : { ...segment, text, sources: [] };
    }
    const sentence =
      segment.text.length > sentenceLettersMax ? null : readSentence(segment.text, sources.length);
    if (sentence === null || sentence.text.trim() === "" || hasCarrier(sentence.prose)) return null;
    if (hasInventedReference(sentence, given) || isBabble(sentence.prose)) return null;
    const claimed = sentence.numbers.map((number) => number - 1);
    if (claimed.some((at) => sources[at] === undefined)) return null;
    const terms = termsOf(sentence.text);
    if (!isConnective(sentence.text) && shareIn(terms, familiar) < familiarShareMin) return null;
    return { ...segment, text: sentence.text, sources: supporting(terms, claimed, sourceTerms) };
  };
}

/** The cited sources that have something to do with the sentence, or else the one that it clearly comes from. */
function supporting(
  terms: Set<string>,
  claimed: readonly number[],
  sources: readonly Set<string>[],
): number[] {
  const counts = sources.map((source) => sharedCount(terms, source));
  const confirmed = claimed.filter((at) => (counts[at] ?? 0) >= Math.max(2, familiarShareMin * terms.size));
  if (confirmed.length > 0) return confirmed;
  const most = Math.max(...counts);
  return most >= Math.max(3, attributedShareMin * terms.size) ? [counts.indexOf(most)] : [];
}

/** A quotation or a page number that the model wasn't given. */
function hasInventedReference({ prose, text }: Sentence, given: string): boolean {
  const quotes = (prose.match(/["“«„][^"“”«»„]{1,700}["”»“]/g) ?? []).filter(
    (quote) => wordsOf(quote).length >= quotedWordsMin,
  );
  const places = prose.match(/\b(?:page|slide|chapter|section) \d{1,5}/gi) ?? [];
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
