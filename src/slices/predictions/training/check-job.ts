/** The job that checks and trains a model, and the schedule that starts it each day. */
import { type Kysely, sql } from "kysely";
import { z } from "zod";
import { dayMs, hourMs } from "#base/time-units.ts";
import { FinalFailure, type Lane } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import { withdrawJob } from "#kernel/jobs/job-admin.ts";
import { usableParameters } from "../registry/active-version.ts";
import { modelNamed } from "../registry/versions.ts";
import { job, type PredictionsTables, schedule } from "../tables.ts";
import { type TrainableModel, trainableModels } from "../trainable-model.ts";
import { checkModel, type RegistryState, type StoredVersion } from "./check-model.ts";
import { loadExamples } from "./examples.ts";
import { saveCheck } from "./save-check.ts";

/** One at a time, because each job holds all of its examples in memory. */
export const trainingLane: Lane = { name: "training", runningMax: 1 };

export const checkJob = job({
  name: "predictions.checkModel",
  title: "Check and train a prediction model",
  lane: trainingLane,
  where: "anyNode",
  attemptsMax: 3,
  inputSchema: z.object({ model: z.string(), isRequested: z.boolean() }),
  async run({ input, read, now, services: { slices, publicUrl }, signal, progress }) {
    const model = modelNamed(slices, input.model);
    if (model === undefined) throw new FinalFailure("This release doesn't have this model.");
    const { examples } = await loadExamples(
      model,
      { asOf: now, slices, read },
      { signal, onPage: (count) => progress(0.1, `${count.toLocaleString("en")} ${model.exampleNoun} read`) },
    );
    const registry = await read((db) => registryState(db, model));
    const check = await checkModel({
      model,
      examples,
      registry,
      now,
      isRequested: input.isRequested,
      progress,
    });
    const { name, title, format, featureNames } = model;
    return { check, model: { name, title, format, featureNames: [...featureNames] }, schoolUrl: publicUrl() };
  },
  finish: ({ result, ...step }) => saveCheck(step, result),
});

async function registryState(db: Kysely<PredictionsTables>, model: TrainableModel): Promise<RegistryState> {
  const versions = db
    .selectFrom("prediction_versions")
    .where("model", "=", model.name)
    .where("format", "=", model.format)
    .where("feature_names", "=", sql.val(model.featureNames));
  async function withStatus(status: "active" | "shadow"): Promise<StoredVersion | null> {
    const row = await versions.selectAll().where("status", "=", status).executeTakeFirst();
    const parameters = row === undefined ? null : usableParameters(model, row);
    if (row === undefined || parameters === null) return null;
    const { distributions } = row;
    return { id: row.id, number: row.number, parameters, trainedAt: row.trained_at, distributions };
  }
  const latest = await versions
    .select(["trained_at as trainedAt", "data_hash as dataHash"])
    .orderBy("number", "desc")
    .limit(1)
    .executeTakeFirst();
  return {
    active: await withStatus("active"),
    candidate: await withStatus("shadow"),
    latest: latest ?? null,
  };
}

/** Starts a check in place of one that isn't finished, so that a model never has two. */
export async function queueCheck(
  { tx, now, enqueue }: Step<PredictionsTables>,
  model: string,
  { isRequested }: { readonly isRequested: boolean },
): Promise<void> {
  const last = await tx
    .selectFrom("prediction_models")
    .select("job_id")
    .where("model", "=", model)
    .executeTakeFirst();
  if (last !== undefined) await withdrawJob(tx, last.job_id, now);
  const queued = { job_id: await enqueue(checkJob, { model, isRequested }), queued_at: now };
  await tx
    .insertInto("prediction_models")
    .values({ model, example_count: 0, student_count: 0, ...queued })
    .onConflict((conflict) => conflict.column("model").doUpdateSet(queued))
    .execute();
}

export const checkDaily = schedule({
  name: "predictions.checkDaily",
  everyMs: hourMs,
  async run({ write, now, services }) {
    for (const { name } of trainableModels.of(services.slices)) {
      await write(async (step) => {
        const recent = await step.tx
          .selectFrom("prediction_models")
          .select("model")
          .where("model", "=", name)
          .where("queued_at", ">", now - dayMs)
          .executeTakeFirst();
        if (recent === undefined) await queueCheck(step, name, { isRequested: false });
      });
    }
    return false;
  },
});
