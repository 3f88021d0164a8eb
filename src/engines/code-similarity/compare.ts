/**
 * Compares a class's programs. Dolos's fingerprints (winnowing: Schleimer, Wilkerson and Aiken, 2003) find each program's
 * closest candidates, which are then compared in full. Dolos's own index compares all pairs, which is too slow for a large class.
 */
import { RollingHash, WinnowFilter } from "@dodona/dolos-core";
import type { Program } from "./tokens.ts";

/** A match has at least this many tokens, which is about two lines. */
const runTokens = 12;
const windowRuns = 4;
/** Dolos's hashes are smaller than this. */
const hashes = 2 ** 25;
/** Code that more than this share of a class has is treated as common, and doesn't count toward a match. */
const commonShare = 0.75;
const commonProgramsMin = 8;
const candidatesEach = 6;
/** How many of its closest pairs are kept for each program, so that one large group of similar programs doesn't fill the list. */
const pairsEach = 3;
/** Pairs with fewer shared tokens aren't reported, because very short correct answers are alike without any copying. */
const sharedTokensMin = 30;
const shareMin = 0.5;
/** A pair with at least this many shared tokens is reported, however long the two programs are. */
const manyTokens = 500;
const pairsMax = 200;
const matchesMax = 100;
/** How many places of the other program are tried for a run, because code can repeat itself endlessly. */
const placesMax = 20;

/** Lines of one file. The file is the index of its source. */
export type Lines = readonly [file: number, first: number, last: number];

export interface SimilarPrograms {
  /** Indexes of programs. */
  readonly one: number;
  readonly other: number;
  /** How much of the shorter program's own code is also in the other, from 0 to 1. */
  readonly share: number;
  /** The longest matches, in the order in which they appear in the program `one`. */
  readonly matches: (readonly [one: Lines, other: Lines])[];
}

export interface OwnCode extends Program {
  /** The hash of the run that starts at each token. 0 if it doesn't count. */
  readonly runs: Uint32Array;
  /** How many tokens are in a run that counts. */
  readonly size: number;
}

/** The most similar pairs first, and how many were found. `onProgress` gets how many programs are done. */
export function comparePrograms(
  programs: readonly Program[],
  starter: Program,
  onProgress: (done: number) => void = () => {},
): { pairs: SimilarPrograms[]; total: number } {
  const own = ownCodeOf(programs, starter);
  const prints = own.map(fingerprintsOf);
  const holders = new Map<number, number[]>();
  for (const [at, hashesOfOne] of prints.entries())
    for (const hash of hashesOfOne) holders.get(hash)?.push(at) ?? holders.set(hash, [at]);

  const found = new Map<string, SimilarPrograms & { tokens: number }>();
  for (const [at, code] of own.entries()) {
    const hits = new Uint32Array(own.length);
    for (const hash of prints[at] ?? [])
      for (const holder of holders.get(hash) ?? []) hits[holder] = (hits[holder] ?? 0) + 1;
    const closest = own
      .map((candidate, index) => ({
        candidate,
        index,
        guess: (hits[index] ?? 0) / Math.sqrt(candidate.size),
      }))
      .filter(({ index, guess }) => index !== at && guess > 0)
      .sort((a, b) => b.guess - a.guess)
      .slice(0, candidatesEach)
      .map(({ candidate, index }) =>
        at < index
          ? { one: at, other: index, ...comparePair(code, candidate) }
          : { one: index, other: at, ...comparePair(candidate, code) },
      )
      .filter(({ tokens, share }) => tokens >= manyTokens || (tokens >= sharedTokensMin && share >= shareMin))
      .sort(bySimilarity);
    for (const pair of closest.slice(0, pairsEach)) found.set(`${pair.one} ${pair.other}`, pair);
    onProgress(at + 1);
  }
  return { pairs: [...found.values()].sort(bySimilarity).slice(0, pairsMax), total: found.size };
}

type Measure = Readonly<Record<"share" | "tokens", number>>;
const bySimilarity = (a: Measure, b: Measure) => b.share - a.share || b.tokens - a.tokens;

/** Each program without the starter code, and without what nearly everyone has. */
export function ownCodeOf(programs: readonly Program[], starter: Program): OwnCode[] {
  const given = new Set(runsOf(starter));
  const uses = new Uint16Array(hashes);
  const all = programs.map((program) => ({ ...program, runs: runsOf(program) }));
  for (const { runs } of all) for (const run of new Set(runs)) uses[run] = (uses[run] ?? 0) + 1;
  const withCode = all.filter(({ runs }) => runs.length > 0).length;
  const usesMax = Math.max(commonProgramsMin, commonShare * withCode);
  return all.map((program) => {
    const runs = program.runs.slice();
    // Clears each run of starter code or common code, and the runs that overlap it, so that none of its tokens is ever part of a match.
    for (const [at, run] of program.runs.entries())
      if (run !== 0 && (given.has(run) || (uses[run] ?? 0) > usesMax))
        runs.fill(0, Math.max(0, at - runTokens + 1), at + runTokens);
    let [size, end] = [0, 0];
    for (const [at, run] of runs.entries())
      if (run !== 0) [size, end] = [size + at + runTokens - Math.max(at, end), at + runTokens];
    return { ...program, runs, size };
  });
}

/** The hash of the run of tokens that starts at each position. 0 for a run that would cross from one file into the next. */
function runsOf({ kinds, files }: Program): Uint32Array {
  const rolling = new RollingHash(runTokens);
  const runs = kinds.map((kind) => rolling.nextHash(kind)).subarray(runTokens - 1);
  return runs.map((run, at) => (files[at] === files[at + runTokens - 1] ? run : 0));
}

/** A sample of the runs that count. Every longer match has one of them. */
function fingerprintsOf({ kinds, runs }: OwnCode): Uint32Array {
  const sample = new WinnowFilter(runTokens, windowRuns).fingerprints(Array.from(kinds, String));
  return Uint32Array.from(new Set(sample.map(({ start }) => runs[start] ?? 0))).filter(Boolean);
}

/** Greedy string tiling (Wise, 1993): each token is in at most one match. */
export function comparePair(one: OwnCode, other: OwnCode) {
  const places = new Map<number, number[]>();
  for (let at = other.runs.length - 1; at >= 0; at--) {
    const run = other.runs[at] ?? 0;
    if (run !== 0) places.get(run)?.push(at) ?? places.set(run, [at]);
  }
  const [left, right] = [one.runs.slice(), other.runs.slice()];
  const tiles: { at: number; otherAt: number; tokens: number }[] = [];
  // Long matches go first, so that a short one doesn't cut them up.
  for (const tokensMin of [4 * runTokens, runTokens])
    for (let at = 0; at < left.length; at++) {
      const free = places.get(left[at] ?? 0);
      if (free === undefined) continue;
      while (right[free.at(-1) ?? -1] === 0) free.pop();
      let best = { at, otherAt: 0, tokens: 0 };
      for (const otherAt of free.slice(-placesMax).reverse()) {
        let runs = 0;
        while (left[at + runs] && left[at + runs] === right[otherAt + runs]) runs++;
        if (runs > 0 && runs + runTokens - 1 > best.tokens)
          best = { at, otherAt, tokens: runs + runTokens - 1 };
      }
      if (best.tokens < tokensMin) continue;
      tiles.push(best);
      left.fill(0, Math.max(0, at - runTokens + 1), at + best.tokens);
      right.fill(0, Math.max(0, best.otherAt - runTokens + 1), best.otherAt + best.tokens);
    }
  const tokens = tiles.reduce((sum, tile) => sum + tile.tokens, 0);
  const matches = tiles
    .sort((a, b) => b.tokens - a.tokens)
    .slice(0, matchesMax)
    .sort((a, b) => a.at - b.at)
    .map((tile) => [linesOf(one, tile.at, tile.tokens), linesOf(other, tile.otherAt, tile.tokens)] as const);
  return { tokens, share: tokens / Math.max(1, Math.min(one.size, other.size)), matches };
}

function linesOf({ files, lines }: Program, at: number, tokens: number): Lines {
  return [files[at] ?? 0, lines[at] ?? 0, lines[at + tokens - 1] ?? 0];
}
