/** Events of the model registry. */
import { eventType } from "#kernel/declare/event.ts";

/** A new version runs in shadow. */
export const modelTrained = eventType<{ model: string; versionId: string }>("prediction_model.trained");
/** A model has other parameters now. `versionId` is null for the shipped ones. */
export const modelActivated = eventType<{ model: string; versionId: string | null }>(
  "prediction_model.activated",
);
/** For systems that keep copies of research data, such as a consumer of the Kafka topic. */
export const consentChanged = eventType<{ personId: string; isGiven: boolean }>("research_consent.changed");
