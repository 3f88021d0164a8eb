/** What is known about a model here. The page and the metrics both read this. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { serverText } from "#kernel/declare/server-text.ts";
import { jobField, jobProgress } from "#kernel/jobs/progress.ts";
import { namesOf } from "#slices/identity/api.ts";
import {
  ForecastQuality,
  groupSizeMin,
  instantField,
  ModelComparison,
  ModelDrift,
  obstacleField,
  trainingReasonField,
  versionStatusField,
} from "../schema.ts";
import type { PredictionsTables } from "../tables.ts";
import type { TrainableModel } from "../trainable-model.ts";
import { activeVersion, fitsModel } from "./active-version.ts";

const PredictionVersion = z
  .object({
    versionId: z.string(),
    number: z.int(),
    status: versionStatusField,
    isCompatible: z.boolean().meta({ description: "False if a release with other features trained it." }),
    reason: trainingReasonField,
    trainedAt: instantField,
    dataHash: z.string().meta({ description: "The SHA-256 of its examples." }),
    exampleCount: z.int(),
    studentCount: z.int(),
    auc: z.number().nullable().meta({ description: "On the held-out examples." }),
    calibrationError: z.number().meta({ description: "On the held-out examples." }),
    decidedBy: z.string().nullable().meta({ description: "The name of the admin who last decided on it." }),
    decidedAt: instantField.nullable(),
  })
  .meta({ id: "PredictionVersion" });

export const PredictionModel = z
  .object({
    model: z.string(),
    title: serverText,
    description: serverText,
    exampleNoun: serverText,
    activeVersionId: z
      .string()
      .nullable()
      .meta({ description: "Null while the shipped parameters are used." }),
    quality: ForecastQuality.nullable().meta({
      description: "Of the version in use, on examples that it wasn't trained on. Null if there are too few.",
    }),
    drift: ModelDrift.nullable(),
    comparison: ModelComparison.nullable().meta({
      description: "For the version in shadow, if there is one.",
    }),
    checkedAt: instantField.nullable(),
    exampleCount: z.int(),
    examplesMin: z.int(),
    studentCount: z.int(),
    studentsMin: z.int(),
    obstacle: obstacleField.nullable(),
    job: jobField,
    versions: z.array(PredictionVersion).meta({ description: "Newest first." }),
  })
  .meta({ id: "PredictionModel" });
export type PredictionModel = z.output<typeof PredictionModel>;

export async function modelStatus(
  db: Kysely<PredictionsTables>,
  model: TrainableModel,
): Promise<PredictionModel> {
  const check = await db
    .selectFrom("prediction_models")
    .selectAll()
    .where("model", "=", model.name)
    .executeTakeFirst();
  const rows = await db
    .selectFrom("prediction_versions")
    .select(["id", "number", "status", "format", "feature_names", "reason", "trained_at", "data_hash"])
    .select(["example_count", "student_count", "held_out", "shadow", "decided_by", "decided_at"])
    .where("model", "=", model.name)
    .orderBy("number", "desc")
    .execute();
  const { versionId: activeVersionId } = await activeVersion(db, model);
  const latestComparison = (row: (typeof rows)[number] | undefined): ModelComparison | null =>
    row === undefined ? null : (row.shadow ?? row.held_out);
  // After a switch, the last check is about another version.
  const measured = check?.measured_version_id === activeVersionId ? check : undefined;
  const nameOf = await namesOf(
    db,
    rows.flatMap((row) => row.decided_by ?? []),
  );
  const job = check === undefined ? null : await jobProgress(db, check.job_id);
  return {
    model: model.name,
    title: model.title,
    description: model.description,
    exampleNoun: model.exampleNoun,
    activeVersionId,
    quality:
      measured?.quality ?? latestComparison(rows.find(({ id }) => id === activeVersionId))?.candidate ?? null,
    drift: measured?.drift ?? null,
    comparison: latestComparison(rows.find((row) => row.status === "shadow" && fitsModel(model, row))),
    checkedAt: check?.checked_at ?? null,
    exampleCount: check?.example_count ?? 0,
    examplesMin: model.examplesMin,
    studentCount: check?.student_count ?? 0,
    studentsMin: groupSizeMin,
    obstacle: check?.obstacle ?? null,
    job,
    versions: rows.map((row) => {
      const { candidate }: ModelComparison = row.held_out;
      return {
        versionId: row.id,
        number: row.number,
        status: row.status,
        isCompatible: row.status === "active" ? row.id === activeVersionId : fitsModel(model, row),
        reason: row.reason,
        trainedAt: row.trained_at,
        dataHash: row.data_hash,
        exampleCount: row.example_count,
        studentCount: row.student_count,
        auc: candidate.auc,
        calibrationError: candidate.calibrationError,
        decidedBy: row.decided_by === null ? null : nameOf(row.decided_by),
        decidedAt: row.decided_at,
      };
    }),
  };
}
