/** Everything that belongs to the predictions slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { predictions } from "./migrations/0001-predictions.ts";
import { predictionsPerson } from "./person-life.ts";
import { predictionsTables } from "./tables.ts";

export const predictionsSlice = {
  name: "predictions",
  grpcService: "PredictionsService",
  summary: "The models that forecast learning: their training, versions and quality, and data for research.",
  operations: [],
  migrations: [predictions],
  tables: predictionsTables,
  person: predictionsPerson,
} as const satisfies Slice;
