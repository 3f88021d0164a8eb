/** Finds models and versions for the operations, and switches between versions. */
import type { Contributors } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { CommandContext } from "#kernel/declare/operation.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { modelActivated } from "../events.ts";
import type { VersionStatus } from "../schema.ts";
import type { PredictionsTables, PredictionVersionsTable } from "../tables.ts";
import { type TrainableModel, trainableModels } from "../trainable-model.ts";
import { usableParameters } from "./active-version.ts";

type Deciding = CommandContext<PredictionsTables, unknown, unknown>;

export function modelNamed(slices: Contributors, name: string): TrainableModel | undefined {
  return trainableModels.of(slices).find((model) => model.name === name);
}

/** Refuses with `not_found`. */
export function requireModel(slices: Contributors, name: string): TrainableModel {
  const model = modelNamed(slices, name);
  if (model === undefined) throw new Refusal("not_found", "There is no such model.");
  return model;
}

/** Refuses with `not_found`, or with `version_changed` if another admin or a training was faster. */
export async function requireVersion(
  { tx }: Deciding,
  versionId: string,
  status: VersionStatus,
): Promise<PredictionVersionsTable> {
  const row = await tx
    .selectFrom("prediction_versions")
    .selectAll()
    .where("id", "=", versionId)
    .executeTakeFirst();
  if (row === undefined) throw new Refusal("not_found", "There is no such version.");
  if (row.status !== status) throw new Refusal("version_changed", statusSentence(row));
  return row;
}

/** Whole sentences, so that they can be translated. */
function statusSentence({ number, status }: PredictionVersionsTable): string {
  const sentences: Readonly<Record<VersionStatus, string>> = {
    shadow: `Version ${number} is waiting for approval.`,
    active: `Version ${number} is already in use.`,
    retired: `Version ${number} is no longer in use.`,
    rejected: `Version ${number} was rejected.`,
    superseded: `Version ${number} was replaced by a newer one.`,
  };
  return sentences[status];
}

export async function recordDecision({ tx, actor, now }: Deciding, versionId: string, status: VersionStatus) {
  await tx
    .updateTable("prediction_versions")
    .set({ status, decided_by: personOf(actor).personId, decided_at: now })
    .where("id", "=", versionId)
    .execute();
}

/** Uses this version from now on, or the shipped parameters for null. Refuses with `incompatible_version`. */
export async function activate(
  context: Deciding,
  model: TrainableModel,
  version: PredictionVersionsTable | null,
): Promise<void> {
  const { tx, emit } = context;
  if (version !== null && usableParameters(model, version) === null)
    throw new Refusal(
      "incompatible_version",
      `Version ${version.number} was trained by another release of Lyceum and can't be used. Train a new one.`,
    );
  await tx
    .updateTable("prediction_versions")
    .set({ status: "retired" })
    .where("model", "=", model.name)
    .where("status", "=", "active")
    .execute();
  if (version !== null) await recordDecision(context, version.id, "active");
  emit(modelActivated, { model: model.name, versionId: version?.id ?? null });
}
