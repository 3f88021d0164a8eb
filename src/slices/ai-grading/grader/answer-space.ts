/** Compares all answers to one task with each other and with the model answer. Grouping and proposing start from here. */
import { crc32 } from "node:zlib";
import { assert, present } from "#base/assert.ts";
import { cosine, type Embedder } from "#engines/embedder/port.ts";
import { hashedVector, meaningOf, meanVector, type Wording, wordingOf } from "./features.ts";
import { type Pause, pacer } from "./pace.ts";
import { type Screened, screen } from "./screen.ts";
import { type Answer, answersMax, type GradingTask } from "./task.ts";

export interface Point extends Screened {
  readonly id: string;
  /** Its index in `points`. */
  readonly at: number;
  readonly decisive: string;
  /** The share of full points to expect before anything is graded. */
  readonly prior: number;
  /** This answer's similarity to each of `points`, at most 1. The last entry is its similarity to the model answer. */
  readonly similarities: Float32Array;
}

export interface AnswerSpace {
  readonly task: GradingTask;
  readonly points: readonly Point[];
  readonly reference: Point;
  /** The answers that only a person can grade, by id. */
  readonly setAside: ReadonlyMap<string, Screened>;
  readonly embedder: Embedder;
  readonly signal: AbortSignal | undefined;
}

/** Gets the number of answers that are done. It's awaited. */
export type OnProgress = (done: number) => unknown;

/** Without the embedding model, only words are compared. */
export async function answerSpace(
  embedder: Embedder,
  task: GradingTask,
  answers: readonly Answer[],
  {
    signal,
    onProgress,
  }: { readonly signal?: AbortSignal | undefined; readonly onProgress?: OnProgress } = {},
): Promise<AnswerSpace> {
  assert(answers.length <= answersMax, "no more answers than can be compared");
  const pause = pacer(signal);
  const read = readerFor(task, embedder);
  const setAside = new Map<string, Screened>();
  const texts: (Read & { readonly answer: Screened & { readonly id: string } })[] = [];
  for (const [at, answer] of answers.entries()) {
    const screened = screen(task, answer);
    await pause();
    if (screened.text === "") setAside.set(answer.id, screened);
    else texts.push({ ...(await read(screened.text)), answer: { ...screened, id: answer.id } });
    await pause();
    await onProgress?.(at + 1);
  }
  const text = task.reference.trim();
  texts.push({ ...(await read(text)), answer: { id: "", text, concerns: [], suspected: [] } });
  const question = await read(task.question);
  // The model can fail halfway, and all answers must be measured in the same way.
  if ([question, ...texts].some(({ meaning }) => meaning === null))
    for (const each of texts) each.meaning = null;
  const priorOf = await priorsFor(
    texts,
    { question, reference: text === "" ? undefined : texts.at(-1) },
    pause,
  );
  const points: Point[] = [];
  for (const [at, one] of texts.entries()) {
    const similarities = new Float32Array(texts.length).fill(1);
    for (const earlier of points) {
      const similarity = similarityOf(one, present(texts[earlier.at], "a text for each point"));
      similarities[earlier.at] = similarity;
      earlier.similarities[at] = similarity;
    }
    points.push({ ...one.answer, at, decisive: one.decisive, prior: priorOf(one), similarities });
    await pause();
  }
  const reference = present(points.pop(), "the model answer");
  return { task, points, reference, setAside, embedder, signal };
}

/** How alike two answers are: 1 for the same words, about 0 for nothing in common. */
export function similarity(one: Point, other: Point): number {
  return one.similarities[other.at] ?? 0;
}

interface Read {
  meaning: Float32Array | null;
  readonly words: Float32Array;
  /** Where `words` isn't 0. A short answer has few such places. */
  readonly filled: Uint16Array;
  readonly decisive: string;
  /** The hashes of its terms that aren't in the question. */
  readonly ownTerms: Uint16Array;
  /** How much it has of what the model answer adds to the question. */
  readonly coverage: number;
}

function readerFor(task: GradingTask, embedder: Embedder): (text: string) => Promise<Read> {
  const [question, reference] = [wordingOf(task.question), wordingOf(task.reference)];
  const coverageOf = (wording: Wording, kind: "terms" | "grams") => {
    const added = reference[kind].difference(question[kind]);
    const wanted = added.size > 0 ? added : reference[kind];
    return wanted.intersection(wording[kind]).size / (wanted.size || 1);
  };
  return async (text) => {
    const wording = wordingOf(text);
    const words = hashedVector(wording);
    return {
      meaning: await meaningOf(embedder, text),
      words,
      filled: Uint16Array.from(words.keys().filter((at) => words[at] !== 0)),
      decisive: wording.decisive,
      ownTerms: Uint16Array.from(wording.terms.difference(question.terms), (term) => crc32(term)),
      coverage: (coverageOf(wording, "terms") + coverageOf(wording, "grams")) / 2,
    };
  };
}

/** A valid kernel: linear in the words, and radial in the meaning. */
function similarityOf(one: Read, other: Read): number {
  let words = 0;
  for (let index = 0; index < one.filled.length; index++) {
    const at = one.filled[index] ?? 0;
    words += (one.words[at] ?? 0) * (other.words[at] ?? 0);
  }
  if (one.meaning === null || other.meaning === null) return words;
  return 0.65 * words + 0.35 * Math.exp(3 * (cosine(one.meaning, other.meaning) - 1));
}

/** The features that predict a good answer, with their weights. Fitted on half of two public data sets: see docs/results.md. */
const signs = {
  coverage: { usual: 0.27, weight: 2.25 },
  nearReference: { usual: 0.58, weight: 1.5 },
  // Right answers are alike, and wrong ones are wrong in many ways.
  nearOthers: { usual: 0.54, weight: 3 },
  commonTerms: { usual: 0.43, weight: 0.75 },
  nearQuestion: { usual: 0.52, weight: -1.25 },
  length: { usual: 0, weight: 0.25 },
} as const;
const usualLogOdds = 0.8;

async function priorsFor(
  texts: readonly Read[],
  { question, reference }: { readonly question: Read; readonly reference: Read | undefined },
  pause: Pause,
): Promise<(text: Read) => number> {
  const uses = new Map<number, number>();
  for (const { ownTerms } of texts) {
    for (const term of ownTerms) uses.set(term, (uses.get(term) ?? 0) + 1);
    await pause();
  }
  const weightOf = (terms: Iterable<number>) =>
    [...terms].reduce((sum, term) => sum + ((uses.get(term) ?? 1) - 1) ** 2, 0);
  const allTerms = weightOf(uses.keys()) || 1;
  const center = meanVector(texts.flatMap(({ meaning }) => (meaning === null ? [] : [meaning])));
  const usualLength =
    texts.reduce((sum, { ownTerms }) => sum + Math.log1p(ownTerms.length), 0) / texts.length;
  const sign = (name: keyof typeof signs, value: number | null | undefined) =>
    signs[name].weight * ((value ?? signs[name].usual) - signs[name].usual);
  return ({ meaning, coverage, ownTerms }) => {
    const near = (other: Float32Array | null | undefined) => meaning && other && cosine(meaning, other);
    const logOdds =
      usualLogOdds +
      sign("coverage", reference && coverage) +
      sign("nearReference", near(reference?.meaning)) +
      sign("nearOthers", near(center)) +
      sign("commonTerms", weightOf(ownTerms) / allTerms) +
      sign("nearQuestion", near(question.meaning)) +
      sign("length", Math.log1p(ownTerms.length) - usualLength);
    return 1 / (1 + Math.exp(-logOdds));
  };
}
