/** The events that a slice offers to webhooks. Unlike the others, their types and fields are part of the public API. */
import type { JsonObject } from "#base/json.ts";
import type { EventType } from "../declare/event.ts";
import type { Operation } from "../declare/operation.ts";
import { type Contribution, contributionPoint } from "./point.ts";

export interface WebhookOffer<Field extends string = string> {
  readonly events: readonly EventType[];
  /** The ids that are sent. They must reveal nothing that `read` doesn't. */
  readonly fields: readonly Field[];
  /** A webhook only gets the event if its access token may call this, with the fields that it takes as input. */
  readonly read: Operation;
}

export const webhookOffers = contributionPoint<WebhookOffer>();

/** Offers events that all have these fields. */
export function offerToWebhooks<Type extends EventType<JsonObject>>(
  offer: WebhookOffer<keyof NonNullable<Type["data"]> & string> & { readonly events: readonly Type[] },
): Contribution {
  return webhookOffers(offer);
}
