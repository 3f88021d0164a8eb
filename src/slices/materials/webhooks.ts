/** What webhooks can be told. */
import { offerToWebhooks } from "#kernel/contributions/webhook-events.ts";
import { materialPublished } from "./events.ts";
import { getMaterial } from "./material/get-material.ts";

export const materialsWebhooks = offerToWebhooks({
  events: [materialPublished],
  fields: ["courseId", "materialId"],
  read: getMaterial,
});
