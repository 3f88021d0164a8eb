/** A trained model has sums over many people, and nothing about one of them. Only consent belongs to a person. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { PredictionsTables } from "./tables.ts";

export const predictionsPerson = personLifeFor<PredictionsTables>()({
  tables: {
    prediction_models: "nobody",
    prediction_versions: { key: ["id"], authored: ["decided_by"] },
    outbound_deliveries: "nobody",
    research_consents: {
      key: ["person_id"],
      theirs: ["person_id"],
      shown: "Consent to research",
      // An admin's merge must not give consent for the account that is kept.
      whenMerged: "ended",
    },
    feature_exports: { key: ["id"], authored: ["created_by"] },
  },
});
