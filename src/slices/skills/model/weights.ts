/** The logistic regression that turns a learner's features into the chance of a right answer, and its training. */
import { z } from "zod";
import {
  dotProduct,
  type Example,
  fitLogisticRegression,
  type ModelInput,
  sigmoid,
} from "#slices/predictions/api.ts";
import { features } from "./features.ts";

const WeightList = z.array(z.number()).length(features.length);
export const Weights = z.object({
  common: WeightList,
  /** Added to the common weights, by the skill's id. */
  corrections: z.record(z.string(), WeightList),
});
export type Weights = z.output<typeof Weights>;

export const shippedWeights: Weights = {
  common: features.map(({ shipped = 0 }) => shipped),
  corrections: {},
};

/** `key` is the id of the skill. */
export function chanceOf(
  { common, corrections }: Weights,
  { features: values, key = "" }: ModelInput,
): number {
  const correction = Object.hasOwn(corrections, key) ? corrections[key] : undefined;
  return sigmoid(dotProduct(common, values) + dotProduct(correction ?? [], values));
}

/** About 1,000 answers move a weight halfway from the shipped one. */
const commonPenalty = 100;
const correctionPenalties = features.map(({ name }) => (name === "intercept" ? 10 : 100));
const correctedAnswersMin = 100;
/** Keeps the parameters below the registry's limit. */
const correctedSkillsMax = 1_000;

/** Fits the common weights with the shipped ones as the prior, then a small correction for each well-known skill. */
export async function trainWeights(
  examples: readonly Pick<Example, "features" | "key" | "outcome">[],
): Promise<Weights> {
  const signs = features.map(({ sign = 0 }) => sign);
  const common = rounded(
    await fitLogisticRegression(examples, { prior: shippedWeights.common, penalty: commonPenalty, signs }),
  );
  const skills = [...Map.groupBy(examples, ({ key = "" }) => key)]
    .filter(([, own]) => own.length >= correctedAnswersMin)
    .sort(([, one], [, other]) => other.length - one.length)
    .slice(0, correctedSkillsMax);
  const corrections: [string, number[]][] = [];
  for (const [skillId, own] of skills) {
    const weights = await fitLogisticRegression(own, { prior: common, penalty: correctionPenalties, signs });
    corrections.push([skillId, rounded(weights.map((weight, at) => weight - (common[at] ?? 0)))]);
  }
  return { common, corrections: Object.fromEntries(corrections) };
}

const rounded = (weights: readonly number[]) =>
  weights.map((weight) => Math.round(weight * 10_000) / 10_000 || 0);
