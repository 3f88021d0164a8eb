/** Events of the model registry. */
import { eventType } from "#kernel/declare/event.ts";

/** A model has other parameters now. `versionId` is null for the shipped ones. */
export const modelActivated = eventType<{ model: string; versionId: string | null }>(
  "prediction_model.activated",
);
