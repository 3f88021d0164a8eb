/** A trained model has sums over many people, and nothing about one of them. Only consent belongs to a person. */
import { personLifeFor, rowErasureFor } from "#kernel/declare/person-life.ts";
import { withdrawConsent } from "./exports/consent.ts";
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
      erase: rowErasureFor<PredictionsTables>()(async (step, _key, personId) => {
        await withdrawConsent(step, personId);
        step.count({ rows: 1 });
        return false;
      }),
    },
    feature_exports: { key: ["id"], authored: ["created_by"] },
  },
});
