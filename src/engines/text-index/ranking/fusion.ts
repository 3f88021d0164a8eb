/**
 * Scores entries by their words (BM25) and by their meaning (cosine). Both are scaled so that the best entry has 1,
 * and then added. That works better than fusing ranks (Bruch, Gai and Ingber, TOIS 2023).
 */

import { present } from "#base/assert.ts";
import type { Language } from "#shared/languages.ts";
import type { Ranking, RankQuestion, Scores } from "../port.ts";
import { stopTermsIn, withCompoundsSplit } from "./question-terms.ts";
import { scanFor } from "./scan.ts";
import { eachPosting, type Segment } from "./segments.ts";
import { termCodesFor } from "./term-codes.ts";
import { questionTerms } from "./terms.ts";
import { unpackVector } from "./vectors.ts";

/** The usual values (Robertson and Zaragoza, 2009). */
const bm25 = { k1: 1.2, b: 0.75 };
/**
 * The weight of word matches in the score. The vectors get the rest, even if the model doesn't know the texts' language, because
 * it still recognizes names and parts of words.
 */
const wordShare = { understood: 0.5, foreign: 0.8 };
/** A good match has this share of the highest possible BM25, for up to this many terms of a question. */
const goodMatch = { share: 0.6, terms: 4 };
/** A passage is more likely about the question if the one next to it is too. */
const neighborShare = 0.1;
const feedback = { entries: 3, weight: 0.5 };
const expansionWeight = 0.3;
const stopWordWeight = 0.1;
const termsMax = 64;
/** The share of entries that need a vector before relevance is measured. With fewer, the best passages may be among those without one. */
const embeddedShareMin = 0.9;

type Fused = Omit<Ranking, "entries" | "isIndexing"> & {
  readonly scored: readonly (Scores & { readonly entryId: number })[];
  readonly lacksVectors: boolean;
};

/** The entries of all segments, numbered from 0. */
interface Rows {
  readonly segments: readonly Segment[];
  /** The number of each segment's first entry. */
  readonly starts: readonly number[];
  readonly entryIds: Uint32Array;
  /** 0 for entries that are left out. */
  readonly weights: Float32Array;
}

export function fuse(segments: readonly Segment[], question: RankQuestion): Fused {
  const rows = rowsOf(segments, question);
  const { entryIds } = rows;
  const language = segments.find((each) => each.language !== "en")?.language ?? "en";
  const isInEnglish = isEnglish(segments, language);
  const words = isInEnglish
    ? scoreWords(rows, question, new Set())
    : scoreWords(
        rows,
        { ...question, words: withCompoundsSplit(question.words, segments) },
        stopTermsIn(question.words, language),
      );
  const vector = question.meaning?.vector ?? null;
  const meaning = scoreMeaning(rows, vector);
  const { cosines, best, missing, embedded } = meaning;
  const isUnderstood = question.meaning?.isEnglishOnly !== true || isInEnglish;
  // If even the best entry has few of the question's words, the student has paraphrased. Matching words are then mostly chance,
  // so they count less.
  const share = isUnderstood ? wordShare.understood * words.strength : wordShare.foreign;
  const scores = combine(rows, { words, meaning, share });
  const first = largest(scores, question.limit);
  let chosen = first;
  // After a good match, entries that are like the best ones move up, but not to the top (Rocchio, 1971).
  if (vector !== null && isUnderstood && words.strength === 1 && missing === 0) {
    const moved = scoreMeaning(rows, movedTowards(vector, rows, first.slice(0, feedback.entries)));
    const second = largest(combine(rows, { words, meaning: moved, share }), question.limit);
    chosen = [...new Set([...first.slice(0, 1), ...second])].slice(0, first.length);
  }
  const isMeasured = isUnderstood && embedded > 0 && embedded >= embeddedShareMin * (embedded + missing);
  const scored = chosen.map((at, rank) => ({
    entryId: entryIds[at] ?? 0,
    // Feedback only changes the order. Its scores would hide how far the best entry is ahead.
    score: scores[first[rank] ?? at] ?? 0,
    hasWords: words.scores[at] !== 0,
    cosine: isUnderstood && !Number.isNaN(cosines[at]) ? (cosines[at] ?? null) : null,
  }));
  return {
    scored,
    language,
    relevance: isMeasured && scored[0]?.cosine !== null ? sumOf(best) / Math.max(1, best.length) : null,
    coverage: Math.max(0, ...chosen.slice(0, 5).map((at) => words.coverage[at] ?? 0)),
    idf: words.idf,
    unknownTerms: words.unknownTerms,
    lacksVectors: missing > 0,
  };
}

interface Parts {
  readonly words: ReturnType<typeof scoreWords>;
  readonly meaning: ReturnType<typeof scoreMeaning>;
  /** How much the words count. */
  readonly share: number;
}

function combine({ starts, weights }: Rows, { words, meaning, share }: Parts): Float32Array {
  const { cosines, median, best } = meaning;
  const range = Math.max((best[0] ?? 0) - median, 0.01);
  const scores = new Float32Array(weights.length);
  for (let at = 0; at < scores.length; at++) {
    const byWords = (words.scores[at] ?? 0) / words.best;
    const cosine = cosines[at] ?? Number.NaN;
    const byMeaning = Number.isNaN(cosine) ? byWords : Math.max(0, cosine - median) / range;
    scores[at] = share * byWords + (1 - share) * byMeaning;
  }
  for (const [index, start] of starts.entries()) {
    const end = starts[index + 1] ?? scores.length;
    for (let at = start, before = -1; at < end; at++) {
      if (weights[at] === 0) continue;
      const own = scores[at] ?? 0;
      // -1 means no neighbor.
      const beside = Math.max(before, at + 1 < end && weights[at + 1] !== 0 ? (scores[at + 1] ?? 0) : -1);
      const support = own > 0 && beside >= 0 ? neighborShare * (beside - own) : 0;
      scores[at] = (own + support) * (weights[at] ?? 0);
      before = own;
    }
  }
  return scores;
}

function movedTowards(
  vector: Float32Array,
  { segments, starts }: Rows,
  best: readonly number[],
): Float32Array {
  const others = best.map((at) => {
    const index = starts.findLastIndex((start) => start <= at);
    const { vectors, entryIds } = present(segments[index], "each entry is in a segment");
    const bytes = vectors.length / entryIds.length;
    const from = (at - (starts[index] ?? 0)) * bytes;
    return unpackVector(vectors.subarray(from, from + bytes));
  });
  const weight = feedback.weight / others.length;
  return vector.map((value, at) => others.reduce((sum, other) => sum + weight * (other[at] ?? 0), value));
}

function rowsOf(segments: readonly Segment[], { withBareTitles }: RankQuestion): Rows {
  const entryIds = new Uint32Array(sumOf(segments.map((segment) => segment.entryIds.length)));
  const weights = new Float32Array(entryIds.length);
  const starts: number[] = [];
  let start = 0;
  for (const segment of segments) {
    starts.push(start);
    entryIds.set(segment.entryIds, start);
    weights.set(segment.weights, start);
    start += segment.entryIds.length;
  }
  return { segments, starts, entryIds, weights: withBareTitles ? weights.map((each) => each || 1) : weights };
}

function scoreWords(
  { segments, starts, weights }: Rows,
  { words, expansion = "" }: RankQuestion,
  stopTerms: ReadonlySet<string>,
) {
  const count = weights.length;
  const meanLength = sumOf(segments.map(({ length }) => length)) / count;
  const own = questionTerms(words).slice(0, termsMax);
  const codesOf = termCodesFor(`${expansion}\n${words}`, segments);
  const terms = [...new Set([...own, ...questionTerms(expansion).slice(0, termsMax)])].map((term) => {
    const { codeIn, entries } = codesOf(term);
    const idf = Math.log(1 + (count - entries + 0.5) / (entries + 0.5));
    return { term, codeIn, entries, idf: stopTerms.has(term) ? stopWordWeight * idf : idf };
  });
  const asked = terms.slice(0, own.length);
  const idfSum = sumOf(asked.map(({ idf }) => idf));
  const scores = new Float32Array(count);
  const coverage = new Float32Array(count);
  let best = Number.MIN_VALUE;
  for (const { term, codeIn, idf } of terms) {
    const [weight, covers] = own.includes(term) ? [idf, idf / idfSum] : [expansionWeight * idf, 0];
    for (const [index, segment] of segments.entries())
      eachPosting(segment, codeIn(segment), (row, times) => {
        const at = (starts[index] ?? 0) + row;
        if (weights[at] === 0) return;
        const damping = bm25.k1 * (1 - bm25.b + (bm25.b * (segment.lengths[row] ?? 0)) / meanLength);
        scores[at] = (scores[at] ?? 0) + (weight * times) / (times + damping);
        coverage[at] = (coverage[at] ?? 0) + covers;
        best = Math.max(best, scores[at] ?? 0);
      });
  }
  const good =
    goodMatch.share *
    idfSum *
    Math.min(1, goodMatch.terms / own.filter((term) => !stopTerms.has(term)).length);
  return {
    scores,
    strength: own.length === 0 ? 0 : Math.min(1, best / good),
    coverage,
    best,
    idf: new Map(asked.map(({ term, idf }) => [term, idf])),
    unknownTerms: asked.filter(({ entries }) => entries === 0).map(({ term }) => term),
  };
}

function scoreMeaning({ segments, starts, weights }: Rows, vector: Float32Array | null) {
  const cosines = new Float32Array(weights.length).fill(Number.NaN);
  const scan = vector === null ? null : scanFor(vector);
  for (const [index, { vectors }] of segments.entries()) scan?.(vectors, cosines.subarray(starts[index]));
  // A sample is enough for the median.
  const step = Math.ceil(cosines.length / 2_000);
  const sample: number[] = [];
  let [embedded, missing] = [0, 0];
  for (let at = 0; at < cosines.length; at++) {
    if (weights[at] === 0) cosines[at] = Number.NaN;
    else if (Number.isNaN(cosines[at])) missing++;
    else if (embedded++ % step === 0) sample.push(cosines[at] ?? 0);
  }
  // A small course gets no median as a baseline, because its middle passage may be a good one. It also uses fewer than the five
  // best, because no topic has that many.
  const median = embedded < 20 ? 0 : (Float32Array.from(sample).sort()[sample.length >> 1] ?? 0);
  const best = largest(cosines, Math.min(5, Math.ceil(embedded / 20))).map((at) => cosines[at] ?? 0);
  return { cosines, best, median, missing, embedded };
}

/** Whether the sources are in English. They vote by their length, up to a cap, so that one large table of numbers doesn't decide. */
function isEnglish(segments: readonly Segment[], language: Language): boolean {
  const votes = (some: readonly Segment[]) =>
    sumOf(some.map(({ length }) => (length < 60 ? 0 : Math.min(length, 500))));
  // English prose has ten times this share, and even slides and code have more.
  const inEnglish = segments.filter(({ english, length }) => english > 0.015 * length);
  // A course in another language quotes some English too, so it takes much more to overrule its setting.
  return votes(inEnglish) >= votes(segments) * (language === "en" ? 1 / 4 : 3 / 4);
}

/** Where the `count` largest values above 0 are, the largest first. */
export function largest(values: Float32Array, count: number): number[] {
  const cut = (all: number[]) => all.sort((a, b) => (values[b] ?? 0) - (values[a] ?? 0)).slice(0, count);
  let kept: number[] = [];
  let floor = 0;
  for (let at = 0; at < values.length; at++) {
    if (!((values[at] ?? 0) > floor) || kept.push(at) < 2 * count) continue;
    kept = cut(kept);
    floor = values[kept.at(-1) ?? at] ?? 0;
  }
  return cut(kept);
}

function sumOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0);
}
