/** For tests and proofs: a slice with a small model, whose examples the test supplies. */
import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import { seededRandom } from "#base/random.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { dotProduct, fitLogisticRegression, sigmoid } from "./statistics/logistic-regression.ts";
import { type Example, type TrainableModel, trainableModel, trainingOptOuts } from "./trainable-model.ts";

interface Cohort {
  readonly studentIds: readonly string[];
  readonly at: number;
  readonly each?: number;
  readonly courseId?: string;
  /** Added to the first feature. */
  readonly shift?: number;
}

export const studentIds = (count: number, prefix = "student") =>
  Array.from({ length: count }, (_, index) => `${prefix}-${index}`);

/** Its shipped weights are poor, so a trained version is clearly better. */
export function buildPassingModel() {
  const examples: Example[] = [];
  const optedOut = new Set<string>();
  const random = seededRandom(7);
  const uniform = () => Buffer.from(random.bytes(4)).readUInt32BE() / 2 ** 32;
  const model = {
    name: "passing",
    title: "Passing",
    description: "Forecasts who passes.",
    exampleNoun: "results",
    format: 1,
    featureNames: ["effort", "const"],
    parametersSchema: z.object({ weights: z.array(z.number()) }),
    shipped: { weights: [0.3, 1] },
    examplesMin: 300,
    holdOut: "students",
    async *examples() {
      yield* batchesOf(examples, 1_000);
    },
    train: async (training) => ({
      weights: await fitLogisticRegression(training, { prior: [0.3, 1], penalty: 1 }),
    }),
    predict: ({ weights }, { features }) => sigmoid(dotProduct(weights, features)),
  } satisfies TrainableModel<{ weights: number[] }>;
  const slice: Slice = {
    name: "passing",
    grpcService: "PassingService",
    summary: "A model for tests.",
    operations: [],
    migrations: [],
    tables: {},
    contributes: [
      trainableModel(model),
      trainingOptOuts(async (_db, ids) => ids.filter((id) => optedOut.has(id))),
    ],
  };

  function addExamples({ studentIds: ids, at, each = 30, courseId = "course-1", shift = 0 }: Cohort) {
    for (const personId of ids) {
      for (let count = 0; count < each; count++) {
        const effort = 4 * uniform() - 2 + shift;
        const outcome = uniform() < sigmoid(2 * effort - 0.5) ? 1 : 0;
        examples.push({
          personId,
          courseId,
          at,
          features: [effort, 1],
          outcome,
          groups: { Course: courseId },
        });
      }
    }
  }
  return { model, slice, examples, optedOut, addExamples };
}
