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
/**
 * The weight of the embedding: its vector's length, relative to a length of 1 for the n-grams. Chosen by cross-validation on the
 * distress examples.
 */
const embeddingWeight = 0.7;

export interface Features {
  /** The number of features, with an embedding of this many dimensions. */
  count(dimensions: number): number;
  /** N-grams that no example has are left out. */
  vectorOf(text: string, embedding?: Float32Array): SparseVector;
}

/** The features that these examples have. */
export async function learnFeatures(texts: readonly string[]): Promise<Features> {
  const positions = new Map<string, number>();
  // Position 0 is the intercept.
  await mapInSteps(texts, (text) => {
    for (const gram of nGrams(text)) positions.set(gram, positions.get(gram) ?? positions.size + 1);
  });
  const firstDimension = positions.size + 1;
  return {
    count: (dimensions) => firstDimension + dimensions,
    vectorOf(text, embedding = new Float32Array()) {
      const grams = nGrams(text);
      const known = grams.flatMap((gram) => positions.get(gram) ?? []);
      const indexes = new Int32Array(1 + known.length + embedding.length);
      const values = new Float32Array(indexes.length).fill(1 / Math.sqrt(grams.length || 1));
      values[0] = 1;
      indexes.set(known, 1);
      values.set(
        embedding.map((value) => value * embeddingWeight),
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
