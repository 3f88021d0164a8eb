/** The tables of the predictions slice. */
import type { TableFacts } from "#kernel/declare/slice.ts";

/** The parameters of a model, as trained on the school's data. */
export interface PredictionVersionsTable {
  id: string;
  model: string;
  status: "shadow" | "active" | "retired" | "rejected";
  format: number;
  /** A JSON array. */
  feature_names: string;
  /** JSON, in the model's own schema. */
  parameters: string;
}

export interface PredictionsTables {
  prediction_versions: PredictionVersionsTable;
}

/** All tables, with the columns that contain personal data. */
export const predictionsTables: Readonly<Record<keyof PredictionsTables, TableFacts>> = {
  prediction_versions: { personal: [] },
};
