/** Decides which parameters a model uses: those of the approved version if this release can use them, or the shipped ones. */
import { isSameJson, type JsonObject } from "#base/json.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { PredictionsTables, PredictionVersionsTable } from "../tables.ts";
import type { TrainableModel } from "../trainable-model.ts";

export interface ActiveVersion<Parameters> {
  /** Null for the shipped parameters. */
  readonly versionId: string | null;
  readonly parameters: Parameters;
}

/** Versions never change, so each model's last one is parsed only once. */
const parsed = new WeakMap<object, { readonly id: string; readonly parameters: JsonObject | null }>();

/** Whether a version was trained with the features and the format of this release. */
export function fitsModel(
  model: Pick<TrainableModel, "format" | "featureNames">,
  row: Pick<PredictionVersionsTable, "format" | "feature_names">,
): boolean {
  return row.format === model.format && isSameJson(row.feature_names, model.featureNames);
}

/** Null if the version comes from a release with other features or another format. */
export function usableParameters<Parameters extends JsonObject>(
  model: TrainableModel<Parameters>,
  row: Pick<PredictionVersionsTable, "format" | "feature_names" | "parameters">,
): Parameters | null {
  if (!fitsModel(model, row)) return null;
  return model.parametersSchema.safeParse(row.parameters).data ?? null;
}

/** The parameters to forecast with. It costs one small query, so call it once in each operation. */
export async function activeVersion<Parameters extends JsonObject>(
  database: Database,
  model: TrainableModel<Parameters>,
): Promise<ActiveVersion<Parameters>> {
  const shipped = { versionId: null, parameters: model.shipped };
  const active = tablesOf<PredictionsTables>(database)
    .selectFrom("prediction_versions")
    .where("model", "=", model.name)
    .where("status", "=", "active");
  const id = (await active.select("id").executeTakeFirst())?.id;
  if (id === undefined) return shipped;
  let known = parsed.get(model);
  if (known?.id !== id) {
    const row = await active.select(["format", "feature_names", "parameters"]).executeTakeFirstOrThrow();
    known = { id, parameters: usableParameters(model, row) };
    parsed.set(model, known);
  }
  const { parameters } = known;
  return parameters === null ? shipped : { versionId: id, parameters: parameters as Parameters };
}
