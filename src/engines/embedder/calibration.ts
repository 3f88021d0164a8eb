/**
 * Measures an embedding model on a small fixed set of passages and questions, so that no one has to tune it by hand.
 *
 * Models have different scales: for some, even unrelated texts have a cosine of 0.7. Subtracting the mean vector moves
 * that to 0 (Mu and Viswanath, "All-but-the-Top", ICLR 2018). The gate is then set so that as many pairs pass it as with
 * the built-in model, whose gate we tuned on real courses (equipercentile equating: Kolen and Brennan, 2014).
 */
import { readFileSync } from "node:fs";
import { cosine, type Embedder, type GateThresholds, normalized } from "./port.ts";

export interface Calibration {
  /** The mean of the model's vectors, or zeros if that is near enough. */
  readonly center: readonly number[];
  /** For vectors from `centered`. */
  readonly gate: GateThresholds;
  readonly isEnglishOnly: boolean;
  /** Whether most questions found their passage in at least one language. */
  readonly isUsable: boolean;
}

interface Question {
  readonly language: string;
  readonly text: string;
  /** The position of the passage that answers it. */
  readonly passage: number;
}

/** The share of all pairs of an English question and a passage that stay below the built-in model's thresholds. */
const sharesBelowGate = { closest: 0.95, answer: 0.973 };
/**
 * The mean vector is only subtracted if it's at least this long. A shorter one is mostly noise from our small set, and
 * subtracting it made results worse.
 */
const centerLengthMin = 0.5;
/** A model knows a language if this share of its questions have their passage as the nearest. */
const foundShareMin = 0.6;

/** Embeds 80 short texts, as work in the background. Null if the model fails. */
export async function calibrate(embedder: Pick<Embedder, "embed">): Promise<Calibration | null> {
  const { passages, questions } = readSet();
  const rawPassages = await embedder.embed(passages, "index");
  const rawQuestions: Float32Array[] = [];
  // One by one, because questions aren't meant to wait long in the queue.
  for (const { text } of questions) rawQuestions.push(...((await embedder.embed([text], "question")) ?? []));
  if (rawPassages === null || rawQuestions.length < questions.length) return null;

  const english = rawQuestions.filter((_vector, at) => questions[at]?.language === "en");
  const mean = meanOf([...rawPassages, ...english]);
  const center = Math.hypot(...mean) < centerLengthMin ? mean.map(() => 0) : mean;
  const passageVectors = rawPassages.map((vector) => centered(vector, center));
  const results = questions.map(({ language, passage }, at) => {
    const vector = centered(rawQuestions[at] as Float32Array, center);
    const cosines = passageVectors.map((other) => cosine(vector, other));
    // A tie doesn't count, or a server that always returns the same vector would find everything.
    const isFound = (cosines[passage] ?? 0) > Math.max(...cosines.toSpliced(passage, 1));
    return { isEnglish: language === "en", cosines, isFound };
  });
  const inEnglish = results.filter(({ isEnglish }) => isEnglish);
  const inOthers = results.filter(({ isEnglish }) => !isEnglish);
  const knows = (some: typeof results) =>
    some.filter(({ isFound }) => isFound).length >= foundShareMin * some.length;
  const sorted = Float32Array.from(inEnglish.flatMap(({ cosines }) => cosines)).sort();
  // Centering pushes the cosines of our own questions and passages below 0. With the model E5, that didn't happen for real
  // courses, so the thresholds are shifted back.
  const offset = Math.min(0, sorted[sorted.length >> 1] ?? 0);
  const quantile = (share: number) => (sorted[Math.floor(share * sorted.length)] ?? 0) - offset;
  return {
    center,
    gate: { closest: quantile(sharesBelowGate.closest), answer: quantile(sharesBelowGate.answer) },
    isEnglishOnly: !knows(inOthers),
    isUsable: knows(inEnglish) || knows(inOthers),
  };
}

/** The direction from the center to the vector, with length 1. */
export function centered(vector: Float32Array, center: readonly number[]): Float32Array {
  return normalized(vector.map((value, at) => value - (center[at] ?? 0)));
}

function meanOf(vectors: readonly Float32Array[]): number[] {
  return Array.from(
    vectors[0] ?? [],
    (_value, at) => vectors.reduce((sum, vector) => sum + (vector[at] ?? 0), 0) / vectors.length,
  );
}

function readSet(): { passages: string[]; questions: Question[] } {
  const lines = readFileSync(new URL("./calibration.txt", import.meta.url), "utf8").split(/\r?\n/);
  const passages: string[] = [];
  const questions: Question[] = [];
  for (const line of lines.filter((each) => each !== "" && !each.startsWith("#"))) {
    const [, language, text] = /^([a-z]{2}): (.*)$/.exec(line) ?? [];
    if (language === undefined || text === undefined) passages.push(line);
    else questions.push({ language, text, passage: passages.length - 1 });
  }
  return { passages, questions };
}
