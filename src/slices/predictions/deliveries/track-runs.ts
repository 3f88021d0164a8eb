/** Sends each trained version to MLflow as a run, and keeps its status there up to date. */

import { type Kysely, sql } from "kysely";
import type { TrackedRun } from "#engines/mlflow/client.ts";
import { restUntilChange } from "#kernel/declare/slice-schedule.ts";
import type { ForecastQuality, ModelComparison } from "../schema.ts";
import { type PredictionsTables, type PredictionVersionsTable, schedule } from "../tables.ts";
import { deliver, openDelivery } from "./delivery.ts";

/** The versions that the server at `address` doesn't have, or has with another status. */
export function untrackedVersions(db: Kysely<PredictionsTables>, address: string) {
  return db
    .selectFrom("prediction_versions")
    .where(sql<string>`coalesce(tracked_as, '')`, "!=", sql<string>`status || ${` at ${address}`}`);
}

export const trackRuns = schedule({
  name: "predictions.trackRuns",
  everyMs: 10_000,
  async run(run) {
    const { mlflow } = run.services;
    if (mlflow === null) return restUntilChange;
    const row = await openDelivery(run, "mlflow", mlflow.address);
    if (row === null) return false;
    const version = await run.read((db) =>
      untrackedVersions(db, mlflow.address).selectAll().orderBy("id").limit(1).executeTakeFirst(),
    );
    if (version === undefined) return restUntilChange;
    return deliver(run, row, async () => {
      await mlflow.logRun(runFor(version));
      await run.write(({ tx }) =>
        tx
          .updateTable("prediction_versions")
          .set({ tracked_as: `${version.status} at ${mlflow.address}` })
          .where("id", "=", version.id)
          .execute(),
      );
      return {};
    });
  },
});

function runFor(version: PredictionVersionsTable): TrackedRun {
  const heldOut: ModelComparison = version.held_out;
  return {
    experiment: `lyceum-${version.model}`,
    id: version.id,
    name: `Version ${version.number}`,
    at: version.trained_at,
    params: {
      format: `${version.format}`,
      features: JSON.stringify(version.feature_names),
      data_hash: version.data_hash,
      examples: `${version.example_count}`,
      students: `${version.student_count}`,
      held_out: heldOut.testedOn,
      reason: version.reason,
    },
    metrics: { ...metricsFor("", heldOut.candidate), ...metricsFor("baseline_", heldOut.baseline) },
    tags: { "lyceum.status": version.status, "lyceum.verdict": heldOut.verdict },
    artifacts: {
      "parameters.json": JSON.stringify(version.parameters),
      "held-out.json": JSON.stringify(heldOut),
    },
  };
}

function metricsFor(prefix: string, { auc, logLoss, calibrationError }: ForecastQuality) {
  return {
    ...(auc !== null && { [`${prefix}auc`]: auc }),
    [`${prefix}log_loss`]: logLoss,
    [`${prefix}calibration_error`]: calibrationError,
  };
}
