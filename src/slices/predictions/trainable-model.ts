/** How a slice declares a model that the school can train, and what the registry needs to know about it. */
import type { z } from "zod";
import type { JsonObject } from "#base/json.ts";
import type { Database } from "#engines/store/port.ts";
import { type Contribution, type Contributors, contributionPoint } from "#kernel/contributions/point.ts";

/** What a model sees when it forecasts. */
export interface ModelInput {
  /** In the order of `featureNames`. Calculated by the same function as in live use. */
  readonly features: readonly number[];
  /** For models with parameters per skill or course: the id of that. */
  readonly key?: string;
}

/** A forecast that could have been made in the past, and how it turned out. */
export interface Example extends ModelInput {
  readonly personId: string;
  readonly courseId: string;
  /** When the outcome became known, in milliseconds UTC. The features use only what was known before. */
  readonly at: number;
  readonly outcome: 0 | 1;
  /** For fairness figures, never for training: `{ Attempt: "Repeating" }`. Admins read both texts. */
  readonly groups?: Readonly<Record<string, string>>;
}

export interface ExampleSource {
  /** Milliseconds UTC. Nothing that happened later may be used. */
  readonly asOf: number;
  readonly slices: Contributors;
  /** Opens a short snapshot. Read a few thousand rows at most in each. */
  read<Result>(work: (database: Database) => Promise<Result>): Promise<Result>;
}

export interface TrainableModel<Parameters extends JsonObject = JsonObject> {
  /** In kebab case. It's stored, so it must never change. */
  readonly name: string;
  /** For admins: "Skill mastery". */
  readonly title: string;
  /** For admins, one sentence: what it forecasts, and where that is used. */
  readonly description: string;
  /** What admins call its examples, in the plural: "answers". */
  readonly exampleNoun: string;
  /** Raise it when a feature or parameter changes its meaning. Versions in another format are never used. */
  readonly format: number;
  readonly featureNames: readonly string[];
  readonly parametersSchema: z.ZodType<Parameters>;
  /** Used until an admin approves a version that was trained here. */
  readonly shipped: Parameters;
  /** With fewer examples, nothing is trained. */
  readonly examplesMin: number;
  /** What a new version is tested on: students that it wasn't trained on, or the latest examples. */
  readonly holdOut: "students" | "latest";
  /** The forecast from which the product acts, for the recall of each group. Default: 0.5. */
  readonly threshold?: number;
  /** Yields all examples in pages, always in the same order. The registry leaves out people who opted out. */
  examples(source: ExampleSource): AsyncIterable<readonly Example[]>;
  /**
   * The same examples must give the same parameters, at most 500 kB as JSON. It runs on the main thread, so await
   * `setImmediate()` after about 20 ms of work, as `fitLogisticRegression` does.
   */
  train(examples: readonly Example[]): Promise<Parameters>;
  /** The probability that the outcome is 1. */
  predict(parameters: Parameters, input: ModelInput): number;
}

export const trainableModels = contributionPoint<TrainableModel>();

/** Puts a model in the registry: `contributes: [trainableModel(tracingModel)]`. */
export function trainableModel<Parameters extends JsonObject>(
  model: TrainableModel<Parameters>,
): Contribution {
  return trainableModels(model);
}

/** Which of these people (at most 500) switched personalization off. No model is trained or tested on them. */
export const trainingOptOuts =
  contributionPoint<(database: Database, personIds: readonly string[]) => Promise<Iterable<string>>>();
