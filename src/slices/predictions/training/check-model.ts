/**
 * The daily check of a model: how good the version in use is, whether it has drifted, how the version in shadow
 * compares, and whether to train a new one. It only calculates. `check-job.ts` reads and saves.
 */
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import { FinalFailure } from "#kernel/declare/job.ts";
import {
  type ForecastQuality,
  type ModelComparison,
  type ModelDrift,
  measuredExamplesMin,
  parametersBytesMax,
  type TrainingObstacle,
  type TrainingReason,
  trainingIntervalMs,
} from "../schema.ts";
import type { Distribution } from "../statistics/stability.ts";
import type { Example, TrainableModel } from "../trainable-model.ts";
import { featureDistributions, hasDrifted, measureDrift } from "./drift.ts";
import { dataHash, studentCount } from "./examples.ts";
import { type Split, splitExamples } from "./hold-out.ts";
import { compareOn, forecastAll, qualityOf } from "./quality.ts";

/** Drift can last for months, and must not cause a new version each day. */
const driftTrainingIntervalMs = 7 * dayMs;

export interface StoredVersion {
  readonly id: string;
  readonly number: number;
  readonly parameters: JsonObject;
  readonly trainedAt: number;
  readonly distributions: readonly Distribution[];
}

/** A model's versions that this release can use. */
export interface RegistryState {
  readonly active: StoredVersion | null;
  readonly candidate: StoredVersion | null;
  /** The last training, whatever became of it. */
  readonly latest: { readonly trainedAt: number; readonly dataHash: string } | null;
}

export type TrainedVersion = {
  reason: TrainingReason;
  parameters: JsonObject;
  dataHash: string;
  distributions: Distribution[];
  heldOut: ModelComparison;
};

export type CheckResult = {
  asOf: number;
  exampleCount: number;
  studentCount: number;
  obstacle: TrainingObstacle | null;
  measuredVersionId: string | null;
  quality: ForecastQuality | null;
  drift: ModelDrift | null;
  shadow: { versionId: string; comparison: ModelComparison } | null;
  trained: TrainedVersion | null;
};

interface Check {
  readonly model: TrainableModel;
  readonly examples: readonly Example[];
  readonly registry: RegistryState;
  readonly now: number;
  /** Whether an admin asked for a new version. */
  readonly isRequested: boolean;
  readonly progress: (fraction: number, sentence: string) => void;
}

export async function checkModel(check: Check): Promise<CheckResult> {
  const { model, examples, registry, now, progress } = check;
  progress(0.4, "Measuring the version in use");
  const inUse = registry.active ?? { parameters: model.shipped, distributions: null, trainedAt: 0 };
  const unseen = examples.filter(({ at }) => at > inUse.trainedAt);
  const quality =
    unseen.length < measuredExamplesMin
      ? null
      : await qualityOf(model, unseen, await forecastAll(model, inUse.parameters, unseen));
  const drift = await measureDrift(model, inUse, unseen, now);
  return {
    asOf: now,
    exampleCount: examples.length,
    studentCount: studentCount(examples),
    measuredVersionId: registry.active?.id ?? null,
    quality,
    drift,
    shadow: await runShadow(check),
    ...(await trainIfDue(check, drift)),
  };
}

/**
 * Features only use what was known at their time, so this gives the forecasts that the candidate would have made live,
 * and costs students' requests nothing.
 */
async function runShadow(check: Check): Promise<CheckResult["shadow"]> {
  const { candidate } = check.registry;
  if (candidate === null) return null;
  const since = check.examples.filter(({ at }) => at > candidate.trainedAt);
  if (since.length < measuredExamplesMin) return null;
  const comparison = await compareWithActive(check, candidate.parameters, {
    test: since,
    testedOn: "shadow",
  });
  return { versionId: candidate.id, comparison };
}

async function compareWithActive(
  { model, registry: { active } }: Check,
  candidate: JsonObject,
  { test, testedOn }: Pick<Split, "test"> & Pick<ModelComparison, "testedOn">,
): Promise<ModelComparison> {
  const compared = await compareOn(model, test, { candidate, baseline: active?.parameters ?? model.shipped });
  return { ...compared, testedOn, baselineNumber: active?.number ?? null };
}

function reasonToTrain(
  { registry, now, isRequested }: Check,
  drift: ModelDrift | null,
): TrainingReason | null {
  if (isRequested) return "requested";
  const age = now - (registry.latest?.trainedAt ?? -Infinity);
  if (age >= trainingIntervalMs) return "monthly";
  // A version in shadow is left to collect its figures.
  return drift !== null && hasDrifted(drift) && registry.candidate === null && age >= driftTrainingIntervalMs
    ? "drift"
    : null;
}

async function trainIfDue(
  check: Check,
  drift: ModelDrift | null,
): Promise<Pick<CheckResult, "obstacle" | "trained">> {
  const { model, examples, registry, progress } = check;
  const split = splitExamples(model, examples);
  if (typeof split === "string") return { obstacle: split, trained: null };
  const reason = reasonToTrain(check, drift);
  if (reason === null) return { obstacle: null, trained: null };
  const hash = await dataHash(examples);
  if (hash === registry.latest?.dataHash) return { obstacle: "same_data", trained: null };

  progress(0.6, `Training on ${split.training.length.toLocaleString("en")} ${model.exampleNoun}`);
  const { data: parameters } = model.parametersSchema.safeParse(await model.train(split.training));
  if (parameters === undefined || JSON.stringify(parameters).length > parametersBytesMax)
    throw new FinalFailure(`The training of ${model.title} gave parameters that can't be stored.`);
  progress(0.9, "Testing the new version");
  const heldOut = await compareWithActive(check, parameters, split);
  const distributions = await featureDistributions(model, split.training);
  return { obstacle: null, trained: { reason, parameters, dataHash: hash, distributions, heldOut } };
}
