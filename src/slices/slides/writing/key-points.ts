/** Chooses the sentences of some passages that belong on a slide, and trims them to bullets. */

import type { KeyTerm } from "#engines/guide/key-terms.ts";
import {
  capitalized,
  needsContext,
  type Statement,
  statementsOf,
} from "#engines/text-analysis/statements.ts";
import { sharedCount, shareIn, termsOf } from "#engines/text-analysis/wording.ts";
import { formulaPattern } from "#shared/text/plain-text.ts";
import { markdownToShortText, plainShortText } from "#shared/text/short-text.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import { needsFigure } from "./figures.ts";

export interface Point {
  /** With **bold** and `code`. */
  readonly text: string;
  /** The sentence in the material. */
  readonly quote: string;
  readonly score: number;
  readonly passage: IndexedPassage;
}

/** What a slide is about. */
export interface Subject {
  readonly title: string;
  readonly passages: readonly IndexedPassage[];
  readonly terms: readonly KeyTerm<IndexedPassage>[];
  /** What the author's own summary says about it. */
  readonly recap: readonly (Statement & { readonly passage: IndexedPassage })[];
}

/** What an audience can read while it listens. An example leaves less room. */
export const room = {
  alone: { points: 4, characters: 420 },
  withExample: { points: 3, characters: 300 },
};
const pointLengthMax = 200;
const shortLength = 100;
const weakScore = 2;
/** Matches leftovers from converting a document: a citation key, an arrow, or a note in brackets. */
const leftover = /^[[=]|\[@/;

/** The sentences that say most about a subject, in their order. `shown` is text that shouldn't come again. */
export function keyPoints(subject: Subject, { shown = "", size = room.alone } = {}): Point[] {
  const candidates = scoredPoints(subject).filter(({ text }) => !shown.includes(text));
  const chosen = new Set<(typeof candidates)[number]>();
  let characters = 0;
  const ranked = candidates.toSorted((a, b) => b.score - a.score);
  // The main point has its place, however many terms there are to define. It's the sentence of the author's summary that
  // covers most of the section, and that is more than a definition.
  const main = ranked
    .toSorted((a, b) => b.coverage - a.coverage)
    .find(
      ({ isRecap, terms }) =>
        isRecap && !ranked.some((other) => other.defines && shareIn(terms, other.terms) > 0.6),
    );
  for (const point of main === undefined ? ranked : [main, ...ranked]) {
    if (chosen.size === size.points || (chosen.size > 0 && point.score < weakScore)) break;
    if (chosen.size > 0 && characters + point.text.length > size.characters) continue;
    // Definitions of related terms often differ in one word.
    if ([...chosen].some(({ terms }) => shareIn(point.terms, terms) > (point.defines ? 0.9 : 0.7))) continue;
    chosen.add(point);
    characters += point.text.length;
  }
  // "If true, …" needs its "If false, …".
  const isHalf = (point: (typeof candidates)[number]) =>
    !point.standsAlone &&
    candidates.some((other) => other.passage === point.passage && !other.standsAlone && !chosen.has(other));
  return candidates.filter((point) => chosen.has(point) && (chosen.size === 1 || !isHalf(point)));
}

function scoredPoints({ title, passages, terms: keyTerms, recap }: Subject) {
  const wanted = termsOf(title);
  const own = passages.flatMap((passage) =>
    statementsOf(passage).map((statement) => ({ ...statement, passage })),
  );
  // Slides that build up repeat their sentences.
  const statements = [...new Map([...own, ...recap].map((each) => [each.text, each])).values()].filter(
    ({ isRow }) => !isRow,
  );
  const uses = Map.groupBy(
    statements.flatMap(({ text }) => [...termsOf(text)]),
    (term) => term,
  );
  const recurring = new Set(
    [...uses].filter(([, same]) => same.length > 1 + statements.length / 15).map(([term]) => term),
  );
  return statements.flatMap((statement) => {
    const { markdown, quote, isItem, isIntact, opensExample, opensParagraph, passage } = statement;
    const defined = keyTerms.find((term) => term.quote === quote);
    const source = defined?.isCertain ? definitionLine(defined) : markdown;
    const standsAlone = statement.standsAlone || defined?.isCertain === true;
    const text = asBullet(source);
    const terms = termsOf(plainShortText(text));
    // A slide can't show TeX.
    const fits = text.length <= pointLengthMax && !formulaPattern.test(source) && !text.endsWith(":");
    const isClear = standsAlone || (isItem && isIntact && !needsContext(text.replace(/^If \w+, /, "")));
    const endsInFormula =
      /\p{L}$/u.test(source) &&
      passage.markdown.includes(`${markdown.slice(-20)}\n\n![`) &&
      defined?.isCertain !== true;
    if (endsInFormula || leftover.test(text)) return [];
    if (!fits || !isClear || opensExample || terms.size < 3 || needsFigure(text, passages)) return [];
    const isRecap = recap.includes(statement);
    const score =
      (defined === undefined ? Number(isRecap) : 1 + 2 * Number(defined.isCertain)) +
      1.5 * shareIn(wanted, terms) +
      shareIn(terms, recurring) +
      0.5 * Number(opensParagraph || isItem) +
      Number(standsAlone) -
      0.7 * Number(terms.size < 5) -
      // Amounts and years belong to examples.
      Number(/\d\d/.test(text)) -
      Math.max(0, text.length - shortLength) / (2 * shortLength);
    return [
      {
        text,
        quote,
        score,
        terms,
        standsAlone,
        passage,
        isRecap,
        coverage: sharedCount(terms, recurring),
        defines: defined?.isCertain === true,
      },
    ];
  });
}

function definitionLine({ term, meaning, definition }: KeyTerm): string {
  if (meaning === null) return definition;
  return `${term.includes("`") ? term : `**${capitalized(term)}**`}: ${meaning}`;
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
