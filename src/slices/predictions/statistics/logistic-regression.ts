/**
 * Logistic regression on a few dense features, by Newton's method. The weights are pulled toward a prior, so that a
 * school with little data stays close to the shipped model.
 */
import { setImmediate } from "node:timers/promises";

export const sigmoid = (score: number): number => 1 / (1 + Math.exp(-score));
export const logit = (probability: number): number => Math.log(probability / (1 - probability));

export function dotProduct(weights: ArrayLike<number>, features: ArrayLike<number>): number {
  let sum = 0;
  for (let at = 0; at < weights.length; at++) sum += (weights[at] ?? 0) * (features[at] ?? 0);
  return sum;
}

export interface LabeledFeatures {
  /** For an intercept, include a feature that is always 1. */
  readonly features: ArrayLike<number>;
  readonly outcome: number;
  /** Added to the score, to fit a correction on top of another model. */
  readonly offset?: number;
}

export interface Regularization {
  /** The weights without any data. */
  readonly prior: readonly number[];
  /** Above 0, for all weights or for each. The loss is the sum of log losses plus penalty / 2 × (weight − prior)². */
  readonly penalty: number | readonly number[];
  /** 1 keeps a weight at 0 or above, -1 at 0 or below, and 0 leaves it free. */
  readonly signs?: readonly number[];
}

const iterationsMax = 50;
const examplesPerTurn = 10_000;

/** The same examples always give the same weights. Lets other work run in between. */
export async function fitLogisticRegression(
  examples: readonly LabeledFeatures[],
  regularization: Regularization,
): Promise<number[]> {
  const { prior, signs = [] } = regularization;
  const allowed = (weight: number, at: number) => (weight * (signs[at] ?? 0) < 0 ? 0 : weight);
  let weights = prior.map(allowed);
  let current = await derivatives(examples, weights, regularization);
  let stepSize = 1;
  for (let iteration = 0; iteration < iterationsMax; iteration++) {
    const { gradient, hessian, loss } = current;
    // A weight at its bound that wants to cross it takes no part in this step (Bertsekas, projected Newton, 1982).
    const isHeld = weights.map((weight, at) => weight === 0 && (gradient[at] ?? 0) * (signs[at] ?? 0) > 0);
    const step = solve(hessian, gradient, isHeld);
    if (step.every((change) => Math.abs(change * stepSize) < 1e-5)) break;
    const tried = weights.map((weight, at) => allowed(weight - stepSize * (step[at] ?? 0), at));
    const next = await derivatives(examples, tried, regularization);
    if (next.loss > loss) {
      stepSize /= 4;
      continue;
    }
    [weights, current, stepSize] = [tried, next, 1];
  }
  return weights;
}

/** The loss, its gradient, and the lower triangle of its Hessian in rows. */
async function derivatives(
  examples: readonly LabeledFeatures[],
  weights: readonly number[],
  { prior, penalty }: Regularization,
) {
  const size = weights.length;
  const gradient = new Float64Array(size);
  const hessian = new Float64Array(size * size);
  let loss = 0;
  for (const [at, weight] of weights.entries()) {
    const strength = typeof penalty === "number" ? penalty : (penalty[at] ?? 1);
    const distance = weight - (prior[at] ?? 0);
    loss += (strength / 2) * distance ** 2;
    gradient[at] = strength * distance;
    hessian[at * size + at] = strength;
  }
  let done = 0;
  for (const { features, outcome, offset = 0 } of examples) {
    if (done++ % examplesPerTurn === 0) await setImmediate();
    const score = offset + dotProduct(weights, features);
    const forecast = sigmoid(score);
    loss += Math.max(score, 0) + Math.log1p(Math.exp(-Math.abs(score))) - outcome * score;
    for (let row = 0; row < size; row++) {
      const feature = features[row] ?? 0;
      gradient[row] = (gradient[row] ?? 0) + (forecast - outcome) * feature;
      const curvature = forecast * (1 - forecast) * feature;
      for (let column = 0, cell = row * size; column <= row; column++, cell++) {
        hessian[cell] = (hessian[cell] ?? 0) + curvature * (features[column] ?? 0);
      }
    }
  }
  return { loss, gradient, hessian };
}

/** Solves hessian × step = gradient by Cholesky decomposition, with a step of 0 for held weights. */
function solve(hessian: Float64Array, gradient: Float64Array, isHeld: readonly boolean[]): number[] {
  const size = gradient.length;
  const free = [...gradient.keys()].filter((at) => !isHeld[at]);
  const lower: number[][] = [];
  const forward: number[] = [];
  for (const [row, weight] of free.entries()) {
    const cells: number[] = [];
    lower.push(cells);
    for (const [column, other] of free.slice(0, row + 1).entries()) {
      const above = lower[column] ?? [];
      const rest = (hessian[weight * size + other] ?? 0) - dotProduct(cells, above);
      cells.push(column === row ? Math.sqrt(rest) : rest / (above[column] ?? 1));
    }
    forward.push(((gradient[weight] ?? 0) - dotProduct(forward, cells)) / (cells[row] ?? 1));
  }
  const step = new Array<number>(size).fill(0);
  for (let row = free.length - 1; row >= 0; row--) {
    const cells = lower[row] ?? [];
    const change = (forward[row] ?? 0) / (cells[row] ?? 1);
    step[free[row] ?? 0] = change;
    for (let column = 0; column < row; column++) {
      forward[column] = (forward[column] ?? 0) - (cells[column] ?? 0) * change;
    }
  }
  return step;
}
