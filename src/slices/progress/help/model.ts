/** The model that orders students by how likely they are to fail or leave: a logistic regression on `features.ts`. */
import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import {
  dotProduct,
  type Example,
  fitLogisticRegression,
  type ModelInput,
  sigmoid,
} from "#slices/predictions/api.ts";
import { type ClassRecord, featureNames, featuresAsOf } from "./features.ts";

export const HelpParameters = z.object({
  /** In the order of `featureNames`. */
  weights: z.array(z.number()).length(featureNames.length),
  intercept: z.number(),
  /** Added to the intercept, by course code. More students fail some courses than others. */
  courseOffsets: z.record(z.string(), z.number()),
});
export type HelpParameters = z.output<typeof HelpParameters>;

/** Trained on the earlier terms of OULAD. See docs/results.md. */
export const shippedParameters: HelpParameters = {
  weights: [0.69, 1.26, 0.94, 0.35, 2.38, 0.9, 0.19, 0.29],
  intercept: -0.87,
  courseOffsets: {},
};

/** A forecast is made on each of these days after the start of a past course. */
export const trainingDays = [30, 60, 90] as const;

/** How strongly the weights stay with the shipped ones, and a course with the school. */
const penalty = { weights: 20, courseOffset: 10 };

/** A course that is over, with who failed or left it. */
export interface FinishedClass extends ClassRecord {
  readonly courseId: string;
  /** The same in each term. */
  readonly code: string;
  readonly endedAt: number;
  readonly unsuccessful: ReadonlySet<string>;
}

/** The forecasts that could have been made on one day of a past course. */
export function examplesOnDay(finished: FinishedClass, day: number): Example[] {
  const at = finished.startedAt + day * dayMs;
  if (at >= finished.endedAt) return [];
  return [...featuresAsOf(finished, at)].map(([personId, { features }]) => ({
    personId,
    courseId: finished.courseId,
    at: finished.endedAt,
    key: finished.code,
    features: featureNames.map((name) => features[name]),
    outcome: finished.unsuccessful.has(personId) ? 1 : 0,
    groups: { Attempt: features.earlierAttempts > 0 ? "Repeating" : "First" },
  }));
}

/** The probability of failing or leaving. */
export function predict(parameters: HelpParameters, input: ModelInput): number {
  const { courseOffsets } = parameters;
  const offset = Object.hasOwn(courseOffsets, input.key ?? "") ? courseOffsets[input.key ?? ""] : 0;
  return sigmoid(scoreInSchool(parameters, input) + (offset ?? 0));
}

function scoreInSchool({ weights, intercept }: HelpParameters, { features }: ModelInput): number {
  return intercept + dotProduct(weights, features);
}

/** No weight is negative, so that submitting work or getting a better grade never counts against a student. */
export async function train(examples: readonly Example[]): Promise<HelpParameters> {
  const byCourse = [...Map.groupBy(examples, ({ key = "" }) => key)];
  const offsets = new Map<string, number>();
  let parameters = shippedParameters;
  // Weights and offsets depend on each other, so each is fitted twice.
  for (let pass = 0; pass < 2; pass++) {
    const [intercept = 0, ...weights] = await fitLogisticRegression(
      examples.map(({ features, outcome, key = "" }) => ({
        features: [1, ...features],
        outcome,
        offset: offsets.get(key) ?? 0,
      })),
      {
        prior: [shippedParameters.intercept, ...shippedParameters.weights],
        penalty: [1, ...featureNames.map(() => penalty.weights)],
        signs: [0, ...featureNames.map(() => 1)],
      },
    );
    parameters = { weights, intercept, courseOffsets: {} };
    for (const [code, own] of byCourse) {
      const [offset = 0] = await fitLogisticRegression(
        own.map((each) => ({
          features: [1],
          outcome: each.outcome,
          offset: scoreInSchool(parameters, each),
        })),
        { prior: [0], penalty: penalty.courseOffset },
      );
      offsets.set(code, offset);
    }
  }
  return { ...parameters, courseOffsets: Object.fromEntries(offsets) };
}
