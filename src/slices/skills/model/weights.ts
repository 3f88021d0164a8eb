/** The logistic regression that turns a learner's features into the chance of a right answer. */
import { sigmoid } from "./difficulty.ts";

export interface Weights {
  readonly intercept: number;
  /** One for each feature, standardized by `means` and `deviations`. */
  readonly weights: readonly number[];
  readonly means: readonly number[];
  readonly deviations: readonly number[];
}

/** Trained on ASSISTments 2009 and 2015. */
export const shippedWeights: Weights = {
  intercept: 0.9973,
  weights: [
    0.509, 0.253, -0.0656, -0.147, 0.1451, 0.1921, 0.004, 0.0002, 0, 0.1051, 0.0741, 0.0574, 0, -0.1007,
  ],
  means: [
    0.9186, 0.9021, 0.1666, 2.2594, 2.0155, 1.0769, 0.4099, 0.3922, 0.3739, -0.0063, 0.7407, -0.0582, 0.5881,
    0.2673,
  ],
  deviations: [
    0.8611, 0.5856, 0.3726, 1.3593, 0.957, 0.8353, 0.8983, 0.8926, 0.887, 0.176, 1.2942, 0.2286, 0.5991,
    0.5008,
  ],
};

export function chanceOf(
  { intercept, weights, means, deviations }: Weights,
  features: readonly number[],
): number {
  let sum = intercept;
  for (const [at, value] of features.entries())
    sum += ((weights[at] ?? 0) * (value - (means[at] ?? 0))) / (deviations[at] ?? 1);
  return sigmoid(sum);
}
