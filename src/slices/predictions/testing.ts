/** A school for the tests of this slice, with the model from `fixtures.ts`. */

import { ManualClock } from "#base/clock.ts";
import type { JsonObject } from "#base/json.ts";
import type { TestEngine } from "#engines/store/testing/each-engine.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { openTestKernel, personToken, type TestKernelOptions } from "#kernel/testing.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import { buildPassingModel } from "./fixtures.ts";
import { activeVersion } from "./registry/active-version.ts";
import type { PredictionModel } from "./registry/model-status.ts";
import { predictionsSlice } from "./slice.ts";

export async function openPredictions(
  t: { after(action: () => Promise<void>): void },
  engine: TestEngine,
  options: Pick<TestKernelOptions, "slices" | "kafka" | "mlflow">,
) {
  const passing = buildPassingModel();
  const clock = new ManualClock();
  const all: readonly Slice[] = [...options.slices, consentSlice, predictionsSlice, passing.slice];
  // Subscribers keep the last thousand events from being trimmed, and the test of a gap in Kafka only has a few.
  const slices = options.kafka ? all.map((slice) => ({ ...slice, subscribers: [] })) : all;
  const store = await engine.open(t, { clock, migrations: migrationsOf(slices) });
  const kernel = await openTestKernel({ ...options, slices, store, clock });
  t.after(() => kernel.close());
  const admin = personToken("admin", "admin");

  /** Lets time pass, does all background work, and returns what admins see. */
  async function status(afterMs = 0): Promise<PredictionModel> {
    clock.advance(afterMs);
    await kernel.kernel.settle();
    await kernel.kernel.settle();
    const { models } = await kernel.must<{ models: [PredictionModel] }>(
      admin,
      "predictions.listPredictionModels",
      {},
    );
    return models[0];
  }

  /** Returns "done", or the code of the refusal. */
  async function attempt(operation: string, input: JsonObject, token = admin): Promise<string> {
    const result = await kernel.call(token, operation, input);
    return "failure" in result ? result.failure.code : "done";
  }

  const inUse = async () => (await store.read((database) => activeVersion(database, passing.model))).value;
  return { ...passing, kernel, store, clock, admin, status, attempt, inUse };
}
