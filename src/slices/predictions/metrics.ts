/** The quality and drift of the models, and the state of the deliveries, for a node's `/metrics`. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { deliveryStates } from "./deliveries/list-deliveries.ts";
import { modelStatus } from "./registry/model-status.ts";
import type { PredictionsTables } from "./tables.ts";
import { trainableModels } from "./trainable-model.ts";
import { hasDrifted } from "./training/drift.ts";

/** Values by name and labels. What hasn't been measured is left out. */
export async function predictionMetrics(
  database: Database,
  slices: Contributors,
): Promise<Record<string, number>> {
  const db = tablesOf<PredictionsTables>(database);
  const metrics: Record<string, number> = {};
  const add = (name: string, labels: string, value: number | boolean | null | undefined) => {
    if (value !== null && value !== undefined) metrics[`${name}{${labels}}`] = Number(value);
  };
  for (const model of trainableModels.of(slices)) {
    const { quality, drift, comparison } = await modelStatus(db, model);
    const labels = `model="${model.name}"`;
    add("prediction_auc", labels, quality?.auc);
    add("prediction_calibration_error", labels, quality?.calibrationError);
    add("prediction_drift_psi", labels, drift?.psi);
    add("prediction_drift_calibration_error", labels, drift?.calibrationError);
    add("prediction_drifting", labels, drift && hasDrifted(drift));
    add("prediction_awaiting_approval", labels, comparison !== null);
  }
  for (const { destination, waitingCount, problem } of await deliveryStates(db)) {
    add("delivery_waiting", `destination="${destination}"`, waitingCount);
    add("delivery_failing", `destination="${destination}"`, problem !== null);
  }
  return metrics;
}
