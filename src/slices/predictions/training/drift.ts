/** Whether the school has moved away from what a model was trained on. */
import { setImmediate } from "node:timers/promises";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import { type ModelDrift, measuredExamplesMin } from "../schema.ts";
import { calibration } from "../statistics/scores.ts";
import { type Distribution, distribution, populationStability } from "../statistics/stability.ts";
import type { Example, TrainableModel } from "../trainable-model.ts";
import { forecastAll } from "./quality.ts";

const recentMs = 30 * dayMs;
/** Features grow as a term goes on, so a new school's first weeks differ from all that follow. */
const termMs = 120 * dayMs;
const psiMax = 0.25;
/** Even a perfect model misses by about 1.25 / √n in ten groups, so small schools get more room. */
const calibrationErrorMax = (count: number) => 0.05 + 1.5 / Math.sqrt(count);

/** Decides both whether the model is trained early and whether operators get an alert. */
export function hasDrifted({ haveInputsShifted, isMiscalibrated }: ModelDrift): boolean {
  return haveInputsShifted || isMiscalibrated;
}

const valuesOfFeature = (examples: readonly Example[], feature: number) =>
  examples.map(({ features }) => features[feature] ?? 0);

export async function featureDistributions(
  model: TrainableModel,
  examples: readonly Example[],
): Promise<Distribution[]> {
  const distributions: Distribution[] = [];
  for (const feature of model.featureNames.keys()) {
    await setImmediate();
    distributions.push(distribution(valuesOfFeature(examples, feature)));
  }
  return distributions;
}

/**
 * Compares the last 30 days of `unseen` with the version's training data. The shipped parameters have none here, so
 * the school's earlier examples take its place, once they cover a term. Null if there is too little on either side.
 */
export async function measureDrift(
  model: TrainableModel,
  version: { readonly parameters: JsonObject; readonly distributions: readonly Distribution[] | null },
  unseen: readonly Example[],
  now: number,
): Promise<ModelDrift | null> {
  const recent = unseen.filter(({ at }) => at > now - recentMs);
  const earlier = unseen.filter(({ at }) => at <= now - recentMs);
  if (recent.length < measuredExamplesMin) return null;
  const hasHistory =
    earlier.length >= measuredExamplesMin && earlier.some(({ at }) => at <= now - recentMs - termMs);
  if (version.distributions === null && !hasHistory) return null;
  const references = version.distributions ?? (await featureDistributions(model, earlier));
  let largest = { psi: 0, feature: "" };
  for (const [feature, reference] of references.entries()) {
    await setImmediate();
    const psi = populationStability(reference, valuesOfFeature(recent, feature));
    if (psi >= largest.psi) largest = { psi, feature: model.featureNames[feature] ?? "" };
  }
  const { error } = calibration(
    await forecastAll(model, version.parameters, recent),
    recent.map(({ outcome }) => outcome),
  );
  return {
    ...largest,
    calibrationError: error,
    haveInputsShifted: largest.psi > psiMax,
    isMiscalibrated: error > calibrationErrorMax(recent.length),
  };
}
