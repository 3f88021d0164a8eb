/**
 * Finds submissions that share passages, by runs of words (Broder, 1997). A sample of their runs finds candidates,
 * which are then compared in full. It shows the passages and accuses no one: two students can quote the same book.
 */
import { crc32 } from "node:zlib";
import { sanitizeText, withoutHidden } from "#base/folding.ts";
import type { SimilarPair } from "../stored-values.ts";
import { type Pause, pacer } from "./pace.ts";
import { quoteOf, tokensIn } from "./quotes.ts";
import type { Answer, GradingTask } from "./task.ts";

const runWords = 5;
const sampleSize = 256;
const candidatesEachMax = 10;
/** The fewest shared words that are reported. Short right answers are alike without any copying. */
const sharedWordsMin = 12;
const shareMin = 0.25;
/** So many shared words are reported however long the texts are. */
const manyWords = 150;
const pairsMax = 200;
const passagesMax = 5;
/** About 40 pages. The rest of a longer text isn't compared. */
const charactersMax = 100_000;

interface Text {
  readonly id: string;
  readonly text: string;
  /** The hash of the run that starts at each word. 0 if it doesn't count. */
  readonly runs: Uint32Array;
}

/** The most similar pairs, and how many were found. Each answer is paired with at most ten earlier ones. */
export async function findSimilar(
  task: GradingTask,
  answers: readonly Answer[],
  signal?: AbortSignal,
): Promise<{ pairs: SimilarPair[]; total: number }> {
  const pause = pacer(signal);
  const holders = new Map<number, Text[]>();
  const found: { one: Text; other: Text; share: number }[] = [];
  for (const other of await ownTexts(task, answers, pause)) {
    const runs = new Set(other.runs.toSorted());
    runs.delete(0);
    const hits = new Map<Text, number>();
    for (const run of runs.values().take(sampleSize)) {
      const earlier = holders.get(run) ?? [];
      for (const one of earlier) hits.set(one, (hits.get(one) ?? 0) + 1);
      holders.set(run, earlier.concat(other));
    }
    for (const [one] of [...hits].sort((a, b) => b[1] - a[1]).slice(0, candidatesEachMax)) {
      const shared = wordsCovered(one, (run) => runs.has(run));
      const share = Math.min(1, shared / Math.min(wordsCovered(one, Boolean), wordsCovered(other, Boolean)));
      if (shared >= manyWords || (shared >= sharedWordsMin && share >= shareMin))
        found.push({ one, other, share });
    }
    await pause();
  }
  const pairs: SimilarPair[] = [];
  for (const { one, other, share } of found.sort((a, b) => b.share - a.share).slice(0, pairsMax))
    pairs.push({ ids: [one.id, other.id], share, passages: await passagesOf(one, other, pause) });
  return { pairs, total: found.length };
}

/** Without the task's own text, and without what most of a class has, such as a template. */
async function ownTexts(task: GradingTask, answers: readonly Answer[], pause: Pause): Promise<Text[]> {
  const rubric = task.criteria
    .flatMap((criterion) => [criterion, ...criterion.levels])
    .map(({ description }) => description);
  const given = new Set(await runsOf([task.question, task.reference, ...rubric].join("\n"), pause));
  // A table of fixed size. Runs that share a cell add far too little to reach the limit.
  const uses = new Uint16Array(2 ** 22);
  const usesOf = (run: number) => uses[run % uses.length] ?? 0;
  const texts: Text[] = [];
  for (const answer of answers) {
    const text = sanitizeText(withoutHidden(answer.text.slice(0, charactersMax)));
    const runs = await runsOf(text, pause);
    for (const run of new Set(runs)) uses[run % uses.length] = usesOf(run) + 1;
    texts.push({ id: answer.id, text, runs });
  }
  const usesMax = Math.max(10, answers.length / 2);
  for (const { runs } of texts) {
    const isGiven = Array.from(runs, (run) => given.has(run) || usesOf(run) > usesMax);
    // Ignores each run of given text, and also the runs that only overlap with it.
    for (const [at, is] of isGiven.entries())
      if (is) runs.fill(0, Math.max(0, at - runWords + 1), at + runWords);
    await pause();
  }
  return texts;
}

async function runsOf(text: string, pause: Pause): Promise<Uint32Array> {
  const words = tokensIn(text).map(({ word }) => crc32(word));
  await pause();
  return new Uint32Array(Math.max(0, words.length - runWords + 1)).map((_run, at) =>
    words.slice(at, at + runWords).reduce((run, word) => Math.imul(run ^ word, 0x9e3779b1), 1),
  );
}

/** The number of words that are in a run that counts. */
function wordsCovered({ runs }: Text, counts: (run: number) => boolean): number {
  let [words, end] = [0, 0];
  for (let at = 0; at < runs.length; at++) {
    if (!counts(runs[at] ?? 0)) continue;
    words += at + runWords - Math.max(at, end);
    end = at + runWords;
  }
  return words;
}

async function passagesOf(one: Text, other: Text, pause: Pause): Promise<SimilarPair["passages"]> {
  const starts = new Map(Array.from(other.runs, (run, at) => [run, at] as const).reverse());
  const matches: { at: number; otherAt: number; words: number }[] = [];
  for (let at = 0; at < one.runs.length; at++) {
    const otherAt = starts.get(one.runs[at] ?? 0);
    if (otherAt === undefined || one.runs[at] === 0) continue;
    let runs = 1;
    while (one.runs[at + runs] && one.runs[at + runs] === other.runs[otherAt + runs]) runs++;
    matches.push({ at, otherAt, words: runs + runWords - 1 });
    at += runs - 1;
  }
  const quoter = async ({ text }: Text) => {
    await pause();
    const tokens = tokensIn(text);
    return (at: number, words: number) => quoteOf(text, tokens.slice(at, at + words));
  };
  const [inOne, inOther] = [await quoter(one), await quoter(other)];
  return matches
    .sort((a, b) => b.words - a.words)
    .slice(0, passagesMax)
    .map(({ at, otherAt, words }) => ({ one: inOne(at, words), other: inOther(otherAt, words) }));
}
