/**
 * Multinomial logistic regression, fitted by stochastic gradient descent (Bottou, "Stochastic Gradient Descent Tricks",
 * 2012). The libraries on npm only take dense matrices, and most of our features are zero.
 */
import { setImmediate } from "node:timers/promises";
import { seededRandom } from "#base/random.ts";

/** The features of one text that aren't zero. */
export interface SparseVector {
  readonly indexes: Int32Array;
  readonly values: Float32Array;
}

export interface LabeledVector extends SparseVector {
  /** From 0. */
  readonly label: number;
}

/** The probability of each label. They add up to 1. */
export type Predict = (vector: SparseVector) => number[];

const epochs = 16;
const firstLearningRate = 1;
/** Keeps the weights small, so that no single rare word decides. */
const l2Penalty = 2e-5;

/** The same examples always give the same result. Lets other work run after each epoch. */
export async function fitRegression(
  examples: readonly LabeledVector[],
  { features, labels }: { readonly features: number; readonly labels: number },
): Promise<Predict> {
  // The weights of a feature are side by side, one for each label, because they are always used together.
  const weights = new Float32Array(features * labels);
  const predict: Predict = (vector) => softmax(scoresOf(weights, labels, vector));
  for (let epoch = 0; epoch < epochs; epoch++) {
    // The learning rate falls to 0. Otherwise the last few examples would shift every probability, and so would each example that
    // is added.
    const rateAt = (step: number) => firstLearningRate * (1 - (epoch + step / examples.length) / epochs);
    for (const [step, example] of shuffled(examples, epoch).entries()) {
      const errors = predict(example).map(
        (probability, label) => probability - (label === example.label ? 1 : 0),
      );
      add(
        weights,
        example,
        errors.map((error) => -rateAt(step) * error),
      );
    }
    const decay = (1 - rateAt(examples.length / 2) * l2Penalty) ** examples.length;
    for (let at = 0; at < weights.length; at++) weights[at] = (weights[at] ?? 0) * decay;
    await setImmediate();
  }
  return predict;
}

function shuffled<Item>(items: readonly Item[], seed: number): Item[] {
  const keys = Buffer.from(seededRandom(seed).bytes(4 * items.length));
  return items
    .map((item, at) => ({ item, key: keys.readUInt32LE(4 * at) }))
    .sort((a, b) => a.key - b.key)
    .map(({ item }) => item);
}

function scoresOf(weights: Float32Array, labels: number, { indexes, values }: SparseVector): number[] {
  const sums = new Float64Array(labels);
  for (let at = 0; at < indexes.length; at++) {
    const first = (indexes[at] ?? 0) * labels;
    const value = values[at] ?? 0;
    for (let label = 0; label < labels; label++)
      sums[label] = (sums[label] ?? 0) + (weights[first + label] ?? 0) * value;
  }
  return [...sums];
}

/** Adds the vector to the weights of each label, times that label's factor. */
function add(weights: Float32Array, { indexes, values }: SparseVector, factors: readonly number[]): void {
  for (let at = 0; at < indexes.length; at++) {
    const first = (indexes[at] ?? 0) * factors.length;
    const value = values[at] ?? 0;
    for (let label = 0; label < factors.length; label++)
      weights[first + label] = (weights[first + label] ?? 0) + (factors[label] ?? 0) * value;
  }
}

function softmax(scores: readonly number[]): number[] {
  const highest = Math.max(...scores);
  const powers = scores.map((score) => Math.exp(score - highest));
  const sum = powers.reduce((total, power) => total + power);
  return powers.map((power) => power / sum);
}
