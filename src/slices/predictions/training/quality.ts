/** Measures parameters on examples, and decides whether one version is better than another. */
import { setImmediate } from "node:timers/promises";
import type { JsonObject } from "#base/json.ts";
import { FinalFailure } from "#kernel/declare/job.ts";
import { type ForecastQuality, groupSizeMin, type ModelComparison } from "../schema.ts";
import { auc, calibration, logLoss } from "../statistics/scores.ts";
import type { Example, TrainableModel } from "../trainable-model.ts";
import { eachExample, studentCount } from "./examples.ts";

/** The largest ones are reported. */
const groupsMax = 20;
/** A smaller difference in log loss changes nothing that anyone would notice. */
const lossDifferenceMin = 0.001;

/** The model's forecast for each example. Throws `FinalFailure` if one isn't a probability. */
export async function forecastAll(
  model: TrainableModel,
  parameters: JsonObject,
  examples: readonly Example[],
): Promise<Float64Array> {
  const forecasts = new Float64Array(examples.length);
  await eachExample(examples, (example, index) => {
    const forecast = model.predict(parameters, example);
    if (!(forecast >= 0 && forecast <= 1)) throw new FinalFailure(`${model.title} forecast ${forecast}.`);
    forecasts[index] = forecast;
  });
  return forecasts;
}

export async function qualityOf(
  model: TrainableModel,
  examples: readonly Example[],
  forecasts: Float64Array,
): Promise<ForecastQuality> {
  const groups = await groupQualities(model, examples, forecasts);
  const outcomes = examples.map(({ outcome }) => outcome);
  const { error, bins } = calibration(forecasts, outcomes);
  await setImmediate();
  return {
    exampleCount: examples.length,
    studentCount: studentCount(examples),
    auc: auc(forecasts, outcomes),
    logLoss: logLoss(forecasts, outcomes),
    calibrationError: error,
    bins,
    groups,
  };
}

async function groupQualities(
  { threshold = 0.5 }: TrainableModel,
  examples: readonly Example[],
  allForecasts: Float64Array,
): Promise<ForecastQuality["groups"]> {
  type Group = { attribute: string; value: string; members: Example[]; forecasts: number[] };
  const groups = new Map<string, Group>();
  await eachExample(examples, (example, index) => {
    for (const [attribute, value] of Object.entries(example.groups ?? {})) {
      const name = `${attribute}\n${value}`;
      const group = groups.get(name) ?? { attribute, value, members: [], forecasts: [] };
      groups.set(name, group);
      group.members.push(example);
      group.forecasts.push(allForecasts[index] ?? 0);
    }
  });
  const largest = [...groups.values()]
    .filter(({ members }) => studentCount(members) >= groupSizeMin)
    .sort((a, b) => b.members.length - a.members.length)
    .slice(0, groupsMax)
    .sort((a, b) => a.attribute.localeCompare(b.attribute) || a.value.localeCompare(b.value));
  const qualities: ForecastQuality["groups"] = [];
  for (const { attribute, value, members, forecasts } of largest) {
    await setImmediate();
    const outcomes = members.map(({ outcome }) => outcome);
    const ofPositives = forecasts.filter((_, index) => outcomes[index] === 1);
    const found = ofPositives.filter((forecast) => forecast >= threshold);
    qualities.push({
      attribute,
      value,
      studentCount: studentCount(members),
      auc: auc(forecasts, outcomes),
      calibrationError: calibration(forecasts, outcomes).error,
      recall: ofPositives.length === 0 ? null : found.length / ofPositives.length,
    });
  }
  return qualities;
}

/** Runs two sets of parameters on the same examples. */
export async function compareOn(
  model: TrainableModel,
  examples: readonly Example[],
  parameters: { readonly candidate: JsonObject; readonly baseline: JsonObject },
): Promise<Pick<ModelComparison, "verdict" | "candidate" | "baseline">> {
  const candidate = await forecastAll(model, parameters.candidate, examples);
  const baseline = await forecastAll(model, parameters.baseline, examples);
  return {
    verdict: await verdictOn(examples, candidate, baseline),
    candidate: await qualityOf(model, examples, candidate),
    baseline: await qualityOf(model, examples, baseline),
  };
}

/**
 * Better or worse means that the log loss differs by more than two standard errors. A student's examples aren't
 * independent, so the error is clustered by student (Cameron and Miller, "Cluster-Robust Inference", 2015).
 */
async function verdictOn(
  examples: readonly Example[],
  candidate: Float64Array,
  baseline: Float64Array,
): Promise<ModelComparison["verdict"]> {
  const students = new Map<string, { gain: number; count: number }>();
  let meanGain = 0;
  await eachExample(examples, ({ personId, outcome }, index) => {
    const gain = logLoss([baseline[index] ?? 0], [outcome]) - logLoss([candidate[index] ?? 0], [outcome]);
    const sum = students.get(personId) ?? { gain: 0, count: 0 };
    students.set(personId, { gain: sum.gain + gain, count: sum.count + 1 });
    meanGain += gain / examples.length;
  });
  if (students.size < 2) return "similar";
  let squares = 0;
  for (const { gain, count } of students.values()) squares += (gain - meanGain * count) ** 2;
  const standardError = Math.sqrt((squares * students.size) / (students.size - 1)) / examples.length;
  if (Math.abs(meanGain) <= Math.max(lossDifferenceMin, 2 * standardError)) return "similar";
  return meanGain > 0 ? "better" : "worse";
}
