/** The tables of the predictions slice. */

import { z } from "zod";
import { flag, integer, json, text } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { anyJsonObject } from "#kernel/declare/json-schemas.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import {
  type ExportKind,
  ForecastQuality,
  ModelComparison,
  ModelDrift,
  type TrainingObstacle,
  type TrainingReason,
  type VersionStatus,
} from "./schema.ts";
import { Distribution } from "./statistics/stability.ts";

/** A trained model has sums over many people, and nothing about one of them. */
export const predictionsTables = declareTables({
  /** What the last check of a model found. */
  prediction_models: table({
    columns: {
      model: text,
      /** The latest check, and when it was queued. */
      job_id: text,
      queued_at: integer,
      checked_at: integer.orNull,
      example_count: integer,
      student_count: integer,
      obstacle: text.as<TrainingObstacle>().orNull,
      /** The version that the next two columns are about. Null for the shipped parameters. */
      measured_version_id: text.orNull,
      /** Measured on examples that the version wasn't trained on. */
      quality: json(ForecastQuality).orNull,
      drift: json(ModelDrift).orNull,
    },
    key: ["model"],
    personal: [],
  }),

  /** The parameters of a model, as trained on the school's data. */
  prediction_versions: table({
    columns: {
      id: text,
      model: text,
      /** From 1 for each model. */
      number: integer,
      /** A model has at most one version in shadow, and one that is active. */
      status: text.as<VersionStatus>(),
      format: integer,
      feature_names: json(z.array(z.string()).readonly()),
      reason: text.as<TrainingReason>(),
      /** The cutoff of the training data. The version knows nothing that happened later. */
      trained_at: integer,
      /** The SHA-256 of all examples, including the held-out ones. */
      data_hash: text,
      example_count: integer,
      student_count: integer,
      /** The admin who last approved, rejected or restored it. */
      decided_by: text.orNull,
      decided_at: integer.orNull,
      /** The MLflow server that has this run, and the status that it has there. */
      tracked_as: text.orNull,
      held_out: json(ModelComparison),
      /** Null until enough has happened since the training. */
      shadow: json(ModelComparison).orNull,
      /** A `Distribution` for each feature, to find drift. */
      distributions: json(z.array(Distribution)),
      /** In the model's own schema. */
      parameters: json(anyJsonObject),
    },
    key: ["id"],
    unique: { prediction_versions_number: ["model", "number"] },
    indexes: { prediction_versions_by_status: ["model", "status"] },
    personal: ["decided_by"],
    person: { authored: ["decided_by"], inView: true },
  }),

  /** How far the delivery to an outside server is. */
  outbound_deliveries: table({
    columns: {
      destination: text.as<"kafka" | "mlflow">(),
      /** Without credentials. Null if the setting was removed. */
      address: text.orNull,
      /** Kafka has all events up to this position. */
      position: integer,
      /** The attempt that is sending now, and when another may take over. */
      lease_id: text.orNull,
      lease_ends_at: integer,
      delivered_at: integer.orNull,
      problem: text.orNull,
      failing_since_at: integer.orNull,
      /** When it last found that events were deleted before they could be sent. */
      gap_found_at: integer.orNull,
    },
    key: ["destination"],
    personal: [],
  }),

  /** A Parquet file of a model's examples. The row stays as a record when the file is gone. */
  feature_exports: table({
    columns: {
      id: text,
      model: text,
      kind: text.as<ExportKind>(),
      /** What the admin says it's for. */
      purpose: text,
      created_by: text,
      created_at: integer,
      job_id: text,
      state: text.as<"working" | "ready" | "empty" | "withdrawn">(),
      /** No row holds the blob, so it's in no backup and is deleted after a day. */
      file: json(FileReference).orNull,
      row_count: integer,
      student_count: integer,
      /** Rows that were left out because their course has too few students in the export. */
      suppressed_count: integer,
      is_sample: flag,
    },
    key: ["id"],
    personal: ["created_by"],
    person: { authored: ["created_by"], inView: false },
  }),
});

export type PredictionsTables = RowsOf<typeof predictionsTables>;
export type PredictionVersionsTable = PredictionsTables["prediction_versions"];
export type OutboundDeliveriesTable = PredictionsTables["outbound_deliveries"];
export type FeatureExportsTable = PredictionsTables["feature_exports"];

/** Declares an operation with these tables. */
export const operation = operationFor<PredictionsTables>();
/** Declares a job with these tables. */
export const job = jobFor<PredictionsTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<PredictionsTables>();
