/**
 * Turns the passages that search found into what a student reads. A text names its topic and then explains it in other
 * words, so the question's words only choose the sentence to highlight. They never decide where the passage ends.
 */

import { captionsIn, exampleDataIn, fillerIn } from "#engines/text-analysis/filler.ts";
import { type Part, partsOf } from "#engines/text-analysis/parts.ts";
import { wordsOf } from "#engines/text-analysis/wording.ts";
import { isSlide, withImagesFrom } from "#shared/place-address.ts";
import { type Passage, searchTerms } from "#slices/search/api.ts";
import { answerKinds } from "../pipeline/tools.ts";
import { defines } from "./definitions.ts";
import { askedNames, namedErrors, subjectTerms } from "./question.ts";

export interface Excerpt {
  readonly passage: Passage;
  /** What is shown: a whole slide, or the passage without its credits and exercises. */
  readonly parts: readonly Part[];
  /** The part that is highlighted. */
  readonly key: Part;
  readonly score: number;
}

export interface Wanted {
  readonly question: string;
  /** How rare each stem of the question is in the course. Without it, all count the same. */
  readonly idf?: ReadonlyMap<string, number>;
  /** The material that the student has open. */
  readonly materialId?: string | undefined;
}

/** The weights of what search itself can't see. They are added to search's score, which is 1 for the best passage. */
const weights = { words: 0.3, definition: 0.5, openMaterial: 0.08, courseAnswer: 1.6, exactMatch: 1 };
/** A title slide or a material's description matches well, and says little. */
const fullWordsMin = 20;

/** The passages that have content, best first. */
export function excerptsOf(passages: readonly Passage[], wanted: Wanted): Excerpt[] {
  return passages.flatMap((passage) => excerptOf(passage, wanted) ?? []).sort((a, b) => b.score - a.score);
}

/** Null if the passage has nothing but filler. */
export function excerptOf(passage: Passage, wanted: Wanted): Excerpt | null {
  const { question, materialId } = wanted;
  const all = allPartsOf(passage);
  const isCourseAnswer = answerKinds.includes(passage.kind);
  const errors = namedErrors(question);
  const namesError = ({ text }: Part) => errors.some((name) => namedErrors(text).includes(name));
  const isWhole = isSlide(passage.place);
  const filler = isCourseAnswer || isWhole ? new Set<Part>() : fillerIn(all, passage.heading);
  // Tables of errors have code in their cells, and are still the best place to look.
  const content = all.filter((part) => !filler.has(part) || (part.kind === "row" && namesError(part)));
  const share = shareOfQuestion(wanted);
  const names = askedNames(question);
  const heading = `${passage.title} › ${passage.heading}`;
  const fitOf = (part: Part) =>
    weights.words * share(part.terms) +
    weights.definition * Math.max(0, ...names.map((name) => defines(part, name, heading))) +
    weights.exactMatch * Number(namesError(part));
  const prose = content.filter(({ kind }) => kind !== "code" && kind !== "figure");
  const others = content.filter(({ markdown, text }) => (isWhole ? text !== "" : !markdown.startsWith("![")));
  const candidates = prose.length > 0 ? prose : others;
  const fits = candidates.map(fitOf);
  const key = candidates[fits.indexOf(Math.max(...fits))];
  if (key === undefined) return null;
  // Search also scored the filler that we leave out, so a passage with little real content loses part of its score.
  const substance = Math.min(1, wordCount(content) / Math.max(fullWordsMin, wordCount(all) / 2));
  const score =
    fitOf(key) +
    passage.score * (isCourseAnswer ? 1 : (1 + substance) / 2) +
    (isCourseAnswer ? weights.courseAnswer * likeness(passage.title, question) : 0) +
    (passage.sourceId === materialId ? weights.openMaterial : 0);
  const shown = [...content, ...exampleDataIn(all)];
  const captions = shown.some(({ kind }) => kind === "figure" || kind === "row") ? captionsIn(all) : [];
  return {
    passage,
    parts: all.filter((part) => isWhole || shown.includes(part) || captions.includes(part)),
    key,
    score,
  };
}

/** Everything in a passage, with pictures that can be shown outside their material. */
export function allPartsOf({ sourceId, markdown }: Passage): readonly Part[] {
  return partsOf(withImagesFrom(sourceId, markdown));
}

/** Returns how much of the question some terms cover, from 0 to 1. Rare terms count more. */
export function shareOfQuestion({ question, idf }: Wanted): (terms: readonly string[]) => number {
  const asked = subjectTerms(question);
  const weigh = (terms: readonly string[]) => terms.reduce((sum, term) => sum + (idf?.get(term) ?? 1), 0);
  return (terms) => weigh(asked.filter((term) => terms.includes(term))) / (weigh(asked) || 1);
}

/** The terms of an excerpt and of the headings above it. */
export function termsIn({ passage, parts }: Excerpt): string[] {
  return [...searchTerms(`${passage.title} ${passage.heading}`), ...parts.flatMap(({ terms }) => terms)];
}

export function wordCount(parts: readonly Part[]): number {
  return parts.reduce((sum, { text }) => sum + wordsOf(text).length, 0);
}

/** At most this many words around the key part. Its paragraph comes first, and what follows before what precedes. A slide stays whole. */
export function shortened(excerpt: Excerpt, wordsMax: number): Excerpt {
  const { passage, parts, key } = excerpt;
  if (isSlide(passage.place)) return excerpt;
  let from = parts.indexOf(key);
  let to = from + 1;
  for (const staysInBlock of [true, false]) {
    const fits = (part: Part | undefined) =>
      part !== undefined &&
      (!staysInBlock || part.block === key.block) &&
      wordCount([...parts.slice(from, to), part]) <= wordsMax;
    while (fits(parts[to])) to++;
    while (fits(parts[from - 1])) from--;
  }
  return { ...excerpt, parts: parts.slice(from, to) };
}

/** The share of their words that two questions have in common (Jaccard). */
function likeness(one: string, other: string): number {
  const [ones, others] = [subjectTerms(one), subjectTerms(other)];
  return ones.filter((term) => others.includes(term)).length / (new Set([...ones, ...others]).size || 1);
}

/** A passage with nothing left out. Empty if it has no text. */
export function wholeExcerpt(passage: Passage): Excerpt[] {
  const parts = allPartsOf(passage);
  const key = parts.find(({ text }) => text !== "");
  return key ? [{ passage, parts, key, score: 1 }] : [];
}
