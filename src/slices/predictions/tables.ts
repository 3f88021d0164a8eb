/** The tables of the predictions slice. */
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { ExportKind, TrainingObstacle, TrainingReason, VersionStatus } from "./schema.ts";

/** What the last check of a model found. */
export interface PredictionModelsTable {
  model: string;
  /** The latest check, and when it was queued. */
  job_id: string;
  queued_at: number;
  checked_at: number | null;
  example_count: number;
  student_count: number;
  obstacle: TrainingObstacle | null;
  /** The version that the next two columns are about. Null for the shipped parameters. */
  measured_version_id: string | null;
  /** `ForecastQuality` as JSON, on examples that the version wasn't trained on. */
  quality: string | null;
  /** `ModelDrift` as JSON. */
  drift: string | null;
}

/** The parameters of a model, as trained on the school's data. */
export interface PredictionVersionsTable {
  id: string;
  model: string;
  /** From 1 for each model. */
  number: number;
  /** A model has at most one version in shadow, and one that is active. */
  status: VersionStatus;
  format: number;
  /** A JSON array. */
  feature_names: string;
  /** JSON, in the model's own schema. */
  parameters: string;
  reason: TrainingReason;
  /** It knows nothing that happened later. */
  trained_at: number;
  /** The SHA-256 of all examples, including the held-out ones. */
  data_hash: string;
  example_count: number;
  student_count: number;
  /** A `Distribution` for each feature as JSON, to find drift. */
  distributions: string;
  /** `ModelComparison` as JSON. */
  held_out: string;
  /** `ModelComparison` as JSON. Null until enough has happened since the training. */
  shadow: string | null;
  /** The admin who last approved, rejected or restored it. */
  decided_by: string | null;
  decided_at: number | null;
  /** The MLflow server that has this run, and the status that it has there. */
  tracked_as: string | null;
}

/** How far the delivery to an outside server is. */
export interface OutboundDeliveriesTable {
  destination: "kafka" | "mlflow";
  /** Without credentials. Null if the setting was removed. */
  address: string | null;
  /** Kafka has all events up to this position. */
  position: number;
  /** The attempt that is sending now, and when another may take over. */
  lease_id: string | null;
  lease_ends_at: number;
  delivered_at: number | null;
  problem: string | null;
  failing_since_at: number | null;
  /** When it last found that events were deleted before they could be sent. */
  gap_found_at: number | null;
}

/** Consent from before the consent slice. Nothing adds to it anymore (`exports/consent.ts`). */
export interface ResearchConsentsTable {
  person_id: string;
  given_at: number;
}

/** A Parquet file of a model's examples. The row stays as a record when the file is gone. */
export interface FeatureExportsTable {
  id: string;
  model: string;
  kind: ExportKind;
  /** What the admin says it's for. */
  purpose: string;
  created_by: string;
  created_at: number;
  job_id: string;
  state: "working" | "ready" | "empty" | "withdrawn";
  /** `FileReference` as JSON. No row holds the blob, so it's in no backup and is deleted after a day. */
  file: string | null;
  row_count: number;
  student_count: number;
  /** Rows that were left out because their course has too few students in the export. */
  suppressed_count: number;
  is_sample: 0 | 1;
}

export interface PredictionsTables {
  prediction_models: PredictionModelsTable;
  prediction_versions: PredictionVersionsTable;
  outbound_deliveries: OutboundDeliveriesTable;
  research_consents: ResearchConsentsTable;
  feature_exports: FeatureExportsTable;
}

/** All tables, with the columns that contain personal data. */
export const predictionsTables: Readonly<Record<keyof PredictionsTables, TableFacts>> = {
  prediction_models: { personal: [] },
  prediction_versions: { personal: ["decided_by"] },
  outbound_deliveries: { personal: [] },
  research_consents: { personal: ["person_id"] },
  feature_exports: { personal: ["created_by"] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<PredictionsTables>();
/** Declares a job with these tables. */
export const job = jobFor<PredictionsTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<PredictionsTables>();
