/**
 * What a classifier sees of a text: its embedding, and its words and character n-grams (as in Joulin and others, "Bag of
 * Tricks for Efficient Text Classification", 2016). The n-grams carry typos, and languages that the model doesn't know.
 */
import { foldText } from "#base/folding.ts";
import { mapInSteps } from "./in-steps.ts";
import type { SparseVector } from "./regression.ts";

/** A classifier reads only the start of a longer text. */
export const charactersMax = 500;

/** Chinese, Japanese and Thai have no spaces, so each character counts as a word. */
const word =
  /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}?]|(?:(?![\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}])[\p{L}\p{N}])+/gu;
const characterGramSizes = [3, 5];

/** How much each kind of feature counts. A classifier's thresholds only hold for its own weights. */
export interface FeatureWeights {
  /** The length of the embedding's vector, relative to a length of 1 for the n-grams. */
  readonly embedding: number;
  /** Whether n-grams are weighted by their inverse document frequency, so that words like "I" and "why" count less. */
  readonly usesIdf: boolean;
}

export interface Features {
  /** The number of features, with an embedding of this many dimensions. */
  count(dimensions: number): number;
  /** N-grams that no example has are left out. */
  vectorOf(text: string, embedding?: Float32Array): SparseVector;
}

/** The features that these examples have. */
export async function learnFeatures(
  texts: readonly string[],
  weights: FeatureWeights = { embedding: 0.7, usesIdf: false },
): Promise<Features> {
  const positions = new Map<string, number>();
  const frequencies: number[] = [];
  // Position 0 is the intercept.
  await mapInSteps(texts, (text) => {
    for (const gram of nGrams(text)) {
      const position = positions.get(gram) ?? positions.size + 1;
      positions.set(gram, position);
      frequencies[position] = (frequencies[position] ?? 0) + 1;
    }
  });
  const firstDimension = positions.size + 1;
  const weightAt = (position = 0) =>
    weights.usesIdf ? Math.log((texts.length + 1) / ((frequencies[position] ?? 0) + 1)) : 1;
  return {
    count: (dimensions) => firstDimension + dimensions,
    vectorOf(text, embedding = new Float32Array()) {
      const all = nGrams(text).map((gram) => positions.get(gram));
      const length = Math.sqrt(all.reduce((sum: number, position) => sum + weightAt(position) ** 2, 0)) || 1;
      const known = all.filter((position) => position !== undefined);
      const indexes = new Int32Array(1 + known.length + embedding.length);
      const values = new Float32Array(indexes.length);
      values.set([1, ...known.map((position) => weightAt(position) / length)]);
      indexes.set(known, 1);
      values.set(
        embedding.map((value) => value * weights.embedding),
        1 + known.length,
      );
      for (let at = 0; at < embedding.length; at++) indexes[1 + known.length + at] = firstDimension + at;
      return { indexes, values };
    },
  };
}

function nGrams(text: string): string[] {
  const words = foldText(text.slice(0, charactersMax)).replaceAll("'", "").match(word) ?? [];
  const grams = new Set<string>();
  for (const [at, each] of words.entries()) {
    const marked = `<${each}>`;
    grams.add(marked).add(`${words[at - 1] ?? ""} ${each}`);
    for (const size of characterGramSizes)
      for (let start = 0; start + size <= marked.length; start++)
        grams.add(marked.slice(start, start + size));
  }
  return [...grams];
}
