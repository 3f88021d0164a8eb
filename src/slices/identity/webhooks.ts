/** What webhooks can be told. */
import { offerToWebhooks } from "#kernel/contributions/webhook-events.ts";
import { personActivated, personAdded, personDeactivated, personMerged, personUpdated } from "./events.ts";
import { getPerson } from "./people/get-person.ts";

export const identityWebhooks = [
  offerToWebhooks({
    events: [personAdded, personUpdated, personActivated, personDeactivated],
    fields: ["personId"],
    read: getPerson,
  }),
  offerToWebhooks({ events: [personMerged], fields: ["personId", "intoId"], read: getPerson }),
];
