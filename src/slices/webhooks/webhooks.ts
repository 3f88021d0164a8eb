/** The rows of webhooks, and what each may be told. */

import type { Kysely } from "kysely";
import type { JsonObject } from "#base/json.ts";
import type { Database } from "#engines/store/port.ts";
import type { GuardedQuestion } from "#kernel/access/guards.ts";
import { decideOperation } from "#kernel/access/view.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { type WebhookOffer, webhookOffers } from "#kernel/contributions/webhook-events.ts";
import type { Person } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { denyNotFound, hasRole, notByToken, refusalOfDecision } from "#kernel/declare/policy.ts";
import { idField } from "#slices/courses/api.ts";
import { actorOfSession } from "#slices/identity/api.ts";
import type { WebhooksTable, WebhooksTables } from "./tables.ts";

export const webhookIdField = idField("the webhook");

/** Admins only, and not with an access token. Otherwise a stolen token could redirect the webhook of a token with more rights. */
export const managesWebhooks = notByToken(hasRole("admin"));

export function findWebhook(db: Kysely<WebhooksTables>, id: string): Promise<WebhooksTable | undefined> {
  return db.selectFrom("webhooks").selectAll().where("id", "=", id).executeTakeFirst();
}

/** Refuses with `not_found`. */
export async function requireWebhook(db: Kysely<WebhooksTables>, id: string): Promise<WebhooksTable> {
  const row = await findWebhook(db, id);
  if (row === undefined) throw refusalOfDecision(denyNotFound("webhook"));
  return row;
}

export async function changeWebhook(tx: Kysely<WebhooksTables>, id: string, changes: Partial<WebhooksTable>) {
  await tx.updateTable("webhooks").set(changes).where("id", "=", id).execute();
}

/** Maps each event type to the `WebhookOffer` with which its slice makes it available to webhooks. */
export function offersByType(slices: Contributors): ReadonlyMap<string, WebhookOffer> {
  return new Map(webhookOffers.of(slices).flatMap((offer) => offer.events.map(({ type }) => [type, offer])));
}

/** Who an access token acts for, with its limits. Null if it has expired or was revoked. */
export async function actorOfToken(
  database: Database,
  accessTokenId: string,
  now: number,
): Promise<Person | null> {
  try {
    const actor = await actorOfSession(database, { sessionId: accessTokenId, expiresAt: now }, now);
    return actor.kind === "person" && actor.isProgram === true ? actor : null;
  } catch (error) {
    if (error instanceof Refusal) return null;
    throw error;
  }
}

/** The one rule: a webhook is told about something only while its token could read it through the API. */
export async function maySee(
  viewing: Omit<GuardedQuestion, "input">,
  { read }: WebhookOffer,
  data: JsonObject,
): Promise<boolean> {
  const input = Object.fromEntries(Object.entries(data).filter(([field]) => field in read.input.shape));
  return (await decideOperation(read, { ...viewing, input: read.input.parse(input) })).allowed;
}
