/** Chooses the sentences of some passages that belong on a slide, and trims them to bullets. */
import { formulaPattern } from "#base/plain-text.ts";
import { markdownToShortText, plainShortText } from "#base/short-text.ts";
import { definedTermsIn } from "#engines/prose/defined-terms.ts";
import { capitalized, statementsOf } from "#engines/prose/statements.ts";
import { sharedCount, shareIn, termsOf } from "#engines/prose/wording.ts";
import type { IndexedPassage } from "#slices/search/api.ts";

export interface Point {
  /** With **bold** and `code`. */
  readonly text: string;
  readonly score: number;
  readonly passage: IndexedPassage;
}

/** What an audience can read while it listens. An example leaves less room. */
export const room = {
  alone: { points: 4, characters: 350 },
  withExample: { points: 3, characters: 260 },
};
const pointLengthMax = 200;
const shortLength = 100;
const weakScore = 1.6;

/** The sentences that say most about a topic, in their order. `shown` is text that shouldn't come again. */
export function keyPoints(
  passages: readonly IndexedPassage[],
  topic: string,
  { shown = "", size = room.alone } = {},
): Point[] {
  const candidates = scoredPoints(passages, topic).filter(({ text }) => !shown.includes(text));
  const chosen = new Set<(typeof candidates)[number]>();
  let characters = 0;
  for (const point of candidates.toSorted((a, b) => b.score - a.score)) {
    if (chosen.size === size.points || (chosen.size >= 3 && point.score < weakScore)) break;
    if (chosen.size > 0 && characters + point.text.length > size.characters) continue;
    if ([...chosen].some(({ terms }) => shareIn(point.terms, terms) > 0.8)) continue;
    chosen.add(point);
    characters += point.text.length;
  }
  // "If true, …" needs its "If false, …".
  const isHalf = (point: (typeof candidates)[number]) =>
    !point.standsAlone &&
    candidates.some((other) => other.passage === point.passage && !other.standsAlone && !chosen.has(other));
  return candidates.filter((point) => chosen.has(point) && (chosen.size === 1 || !isHalf(point)));
}

function scoredPoints(passages: readonly IndexedPassage[], topic: string) {
  const wanted = termsOf(topic);
  const statements = passages
    .flatMap((passage) => statementsOf(passage).map((statement) => ({ ...statement, passage })))
    .filter(({ isRow }) => !isRow);
  const counts = Map.groupBy(
    statements.flatMap(({ text }) => [...termsOf(text)]),
    (term) => term,
  );
  const frequent = new Set([...counts].filter(([, same]) => same.length > 2).map(([term]) => term));
  return statements.flatMap(({ markdown, isItem, standsAlone, opensParagraph, passage }) => {
    const [defined] = definedTermsIn(markdown);
    const definesTerm = defined?.isMarked ?? false;
    const text = asBullet(
      definesTerm && defined?.meaning ? `**${capitalized(defined.term)}**: ${defined.meaning}` : markdown,
    );
    const terms = termsOf(plainShortText(text));
    // A slide can't show TeX.
    const fits = text.length <= pointLengthMax && !formulaPattern.test(markdown);
    if (!fits || text.endsWith(":") || !(isItem || (standsAlone && terms.size >= 3))) return [];
    const score =
      (defined === undefined ? 0 : 1 + 2 * Number(definesTerm)) +
      0.5 * Number(text.includes("**")) +
      1.5 * shareIn(wanted, terms) +
      0.2 * Math.min(4, sharedCount(terms, frequent)) +
      0.7 * Number(opensParagraph || isItem) +
      Number(standsAlone) -
      0.7 * Number(terms.size < 5) -
      Math.max(0, text.length - shortLength) / shortLength;
    return [{ text, score, terms, standsAlone, passage }];
  });
}

/** Remarks that a sentence is complete without. Those with a bold term or code stay. */
const remarks = [/ \([\p{L} ,.]{25,}\)/gu, /, (?:also )?(?:known as|called) [\p{L} -]{1,40},/gu];

/** A sentence as a bullet: without remarks and the period. The speaker's notes keep the whole sentence. */
export function asBullet(markdown: string): string {
  const bare = remarks.reduce(
    (text, remark) => text.replaceAll(remark, ""),
    markdown.replaceAll(/\*\*([\w.]+\(\))\*\*/g, "`$1`"),
  );
  return markdownToShortText(bare.replaceAll(/\s+/g, " ").replace(/(?<![.\s]|\b\p{L})\.$/u, ""));
}
