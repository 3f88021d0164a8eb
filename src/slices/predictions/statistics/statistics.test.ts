import assert from "node:assert/strict";
import { test } from "node:test";
import { dotProduct, fitLogisticRegression, logit, sigmoid } from "./logistic-regression.ts";
import { auc, calibration, logLoss } from "./scores.ts";
import { distribution, populationStability } from "./stability.ts";

function assertNear(actual: number | null | undefined, expected: number, tolerance = 1e-3) {
  assert(Math.abs((actual ?? Number.NaN) - expected) < tolerance, `${actual} isn't near ${expected}`);
}

test("AUC counts ties half, and needs both outcomes", () => {
  assert.equal(auc([0.1, 0.4, 0.35, 0.8], [0, 0, 1, 1]), 0.75);
  assert.equal(auc([0.5, 0.5, 0.5], [0, 1, 1]), 0.5);
  assert.equal(auc([0.2, 0.9], [1, 1]), null);
  assertNear(logLoss([0.5, 0.5], [0, 1]), Math.LN2);
});

test("calibration keeps equal forecasts in one group", () => {
  const { error, bins } = calibration([0.2, 0.2, 0.2, 0.2, 0.9, 0.9], [0, 0, 0, 1, 1, 1]);
  assert.deepEqual(
    bins.map(({ count }) => count),
    [4, 2],
  );
  assertNear(error, (4 * 0.05 + 2 * 0.1) / 6);
});

test("PSI is 0 for the same values, and sees a shift in a yes-or-no feature", () => {
  const flags = (ones: number) => Array.from({ length: 100 }, (_, at) => Number(at < ones));
  assertNear(populationStability(distribution(flags(20)), flags(20)), 0);
  assertNear(populationStability(distribution(flags(20)), flags(50)), 0.3 * Math.log(4));
});

const truth = [-0.5, 2, -1];
const examples = Array.from({ length: 400 }, (_, at) => {
  const features = [1, (at % 20) / 10 - 1, Math.floor(at / 20) / 10 + (at % 20) / 40];
  return { features, outcome: sigmoid(dotProduct(truth, features)) };
});

test("the regression finds the true weights, even from a prior that is far off", async () => {
  const weights = await fitLogisticRegression(examples, { prior: [8, -8, 8], penalty: 1e-4 });
  for (const [at, weight] of truth.entries()) assertNear(weights[at], weight);
});

test("the regression keeps the prior without data, and the signs with it", async () => {
  assert.deepEqual(await fitLogisticRegression([], { prior: [1, 2], penalty: 1 }), [1, 2]);
  const weights = await fitLogisticRegression(examples, { prior: [0, 1, 1], penalty: 1, signs: [0, 1, 1] });
  assert.equal(weights[2], 0);
  const shifted = [{ features: [1], outcome: 0.8, offset: 1 }];
  assertNear((await fitLogisticRegression(shifted, { prior: [0], penalty: 1e-6 }))[0], logit(0.8) - 1);
});
