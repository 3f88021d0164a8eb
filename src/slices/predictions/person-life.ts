/** A trained model has sums over many people, and nothing about one of them. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { PredictionsTables } from "./tables.ts";

export const predictionsPerson = personLifeFor<PredictionsTables>()({
  tables: { prediction_versions: "nobody" },
});
