/** Saves what a check found, and tells the admins when a better version waits for them. */
import type { Step } from "#kernel/declare/step.ts";
import { activeAdminIds, mailPerson } from "#slices/identity/api.ts";
import { modelTrained } from "../events.ts";
import { versionsKeptMax } from "../schema.ts";
import type { PredictionsTables } from "../tables.ts";
import type { TrainableModel } from "../trainable-model.ts";
import type { CheckResult, TrainedVersion } from "./check-model.ts";

interface Checked {
  readonly check: CheckResult;
  /** The model as the node that trained it knows it. During an upgrade, the leader may run another release of Lyceum. */
  readonly model: Pick<TrainableModel, "name" | "title" | "format" | "featureNames">;
  readonly schoolUrl: string;
}

export async function saveCheck(step: Step<PredictionsTables>, checked: Checked): Promise<void> {
  const { check, model } = checked;
  await step.tx
    .updateTable("prediction_models")
    .set({
      checked_at: check.asOf,
      example_count: check.exampleCount,
      student_count: check.studentCount,
      obstacle: check.obstacle,
      measured_version_id: check.measuredVersionId,
      quality: check.quality,
      drift: check.drift,
    })
    .where("model", "=", model.name)
    .execute();
  if (check.shadow !== null) {
    const { versionId, comparison } = check.shadow;
    const { numUpdatedRows } = await step.tx
      .updateTable("prediction_versions")
      .set({ shadow: comparison })
      .where("id", "=", versionId)
      .where("status", "=", "shadow")
      .executeTakeFirstOrThrow();
    const isWaiting = numUpdatedRows > 0n && check.trained === null;
    if (isWaiting && comparison.verdict === "better") await tellAdmins(step, checked, versionId);
  }
  if (check.trained === null) return;
  const versionId = await addVersion(step, checked, check.trained);
  if (check.trained.heldOut.verdict === "better") await tellAdmins(step, checked, versionId);
}

async function addVersion(
  { tx, newId, emit }: Step<PredictionsTables>,
  { check, model }: Checked,
  trained: TrainedVersion,
): Promise<string> {
  await tx
    .updateTable("prediction_versions")
    .set({ status: "superseded" })
    .where("model", "=", model.name)
    .where("status", "=", "shadow")
    .execute();
  const { last } = await tx
    .selectFrom("prediction_versions")
    .select((each) => each.fn.max<number | null>("number").as("last"))
    .where("model", "=", model.name)
    .executeTakeFirstOrThrow();
  const id = newId();
  const number = Number(last ?? 0) + 1;
  await tx
    .insertInto("prediction_versions")
    .values({
      id,
      model: model.name,
      number,
      status: "shadow",
      format: model.format,
      feature_names: model.featureNames,
      parameters: trained.parameters,
      reason: trained.reason,
      trained_at: check.asOf,
      data_hash: trained.dataHash,
      example_count: check.exampleCount,
      student_count: check.studentCount,
      distributions: trained.distributions,
      held_out: trained.heldOut,
    })
    .execute();
  await tx
    .deleteFrom("prediction_versions")
    .where("model", "=", model.name)
    .where("number", "<=", number - versionsKeptMax)
    .where("status", "!=", "active")
    .execute();
  emit(modelTrained, { model: model.name, versionId: id });
  return id;
}

/** Each admin gets one email per version. */
async function tellAdmins(step: Step<PredictionsTables>, { model, schoolUrl }: Checked, versionId: string) {
  for (const personId of await activeAdminIds(step.tx)) {
    await mailPerson(step, {
      personId,
      key: `prediction version ${versionId} ${personId}`,
      subject: `A better version of “${model.title}” is ready for review`,
      text: [
        `Lyceum trained a new version of “${model.title}” on your school's data. In tests, its forecasts were better than those of the version in use.`,
        `Nothing changes until an admin approves it:\n${schoolUrl}/predictions`,
      ].join("\n\n"),
    });
  }
}
