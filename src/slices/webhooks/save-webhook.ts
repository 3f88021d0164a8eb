/** Adds and changes webhooks. */
import { z } from "zod";
import { OutboundFailure } from "#engines/outbound/port.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { CommandContext, PrepareContext } from "#kernel/declare/operation.ts";
import { personOf } from "#kernel/declare/policy.ts";
import type { Services } from "#kernel/declare/services.ts";
import { eventLogEnd } from "#kernel/events/event-log-ends.ts";
import { idField } from "#slices/courses/api.ts";
import { secretText } from "./signing.ts";
import { operation, type WebhooksTables } from "./tables.ts";
import {
  actorOfToken,
  changeWebhook,
  managesWebhooks,
  offersByType,
  requireWebhook,
  webhookIdField,
} from "./webhooks.ts";

const webhooksMax = 20;

const fields = {
  url: z
    .string()
    .trim()
    .max(1_000)
    .regex(/^[!-~]+$/, "Enter an address that starts with https://.")
    .meta({ description: "Where messages are posted." }),
  eventTypes: z
    .array(z.string().max(100))
    .min(1, "Choose at least one event.")
    .max(100)
    .meta({ description: "Some of those that `listWebhooks` offers." }),
  accessTokenId: idField("one of your access tokens. The webhook is only told what this token can read"),
};
type Settings = z.output<z.ZodObject<typeof fields>>;

/**
 * Refuses a URL that Lyceum may not call. The URL is checked again for every message, because its host name can point elsewhere
 * later.
 */
async function checkUrl({ input, services }: PrepareContext<WebhooksTables, Settings>): Promise<void> {
  await services.outbound.check(input.url).catch((error: unknown) => {
    throw error instanceof OutboundFailure ? invalidField("url", error.message) : error;
  });
}

async function columnsFrom({
  input,
  actor,
  tx,
  now,
  slices,
}: CommandContext<WebhooksTables, Settings, void>) {
  const { personId } = personOf(actor);
  if ((await actorOfToken(tx, input.accessTokenId, now))?.personId !== personId)
    throw invalidField("accessTokenId", "Choose one of your own access tokens.");
  const offers = offersByType(slices);
  const unknown = input.eventTypes.find((type) => !offers.has(type));
  if (unknown !== undefined) throw invalidField("eventTypes", `Webhooks can't get the event ${unknown}.`);
  return {
    url: input.url,
    event_types: [...new Set(input.eventTypes)],
    access_token_id: input.accessTokenId,
    person_id: personId,
  };
}

const NewSecret = z
  .object({
    webhookId: z.string(),
    secretId: z.string(),
    secret: z.string().meta({ description: "For checking signatures. Shown only once." }),
  })
  .meta({ id: "WebhookSecret" });

const secrets = {
  secret: async ({ output, services }: { output: { secretId: string }; services: Services }) =>
    secretText(services.tokens, output.secretId),
};

export const createWebhook = operation({
  name: "webhooks.createWebhook",
  summary: "Adds a webhook that gets these events from now on, and returns its secret.",
  kind: "command",
  input: z.strictObject(fields),
  output: NewSecret,
  policy: managesWebhooks,
  refusals: { too_many_webhooks: "failed_precondition" },
  prepare: checkUrl,
  async handle(context) {
    const { tx, now, newId } = context;
    if ((await tx.selectFrom("webhooks").select("id").execute()).length >= webhooksMax)
      throw new Refusal("too_many_webhooks", `A school can have ${webhooksMax} webhooks. Remove one first.`);
    const [webhookId, secretId] = [newId(), newId()];
    const columns = await columnsFrom(context);
    await tx
      .insertInto("webhooks")
      .values({
        id: webhookId,
        ...columns,
        secret_id: secretId,
        secret_created_at: now,
        position: await eventLogEnd(tx),
      })
      .execute();
    return { webhookId, secretId };
  },
  secrets,
});

export const updateWebhook = operation({
  name: "webhooks.updateWebhook",
  summary: "Replaces a webhook's address, events and access token. Its secret stays.",
  kind: "command",
  input: z.strictObject({ webhookId: webhookIdField, ...fields }),
  output: z.object({}),
  policy: managesWebhooks,
  prepare: checkUrl,
  async handle(context) {
    const { id } = await requireWebhook(context.tx, context.input.webhookId);
    await changeWebhook(context.tx, id, await columnsFrom(context));
    return {};
  },
});

export const replaceSecret = operation({
  name: "webhooks.replaceSecret",
  summary: "Gives a webhook a new secret. For 24 hours, messages are signed with the previous one too.",
  kind: "command",
  input: z.strictObject({ webhookId: webhookIdField }),
  output: NewSecret,
  policy: managesWebhooks,
  async handle({ input: { webhookId }, tx, now, newId }) {
    const { secret_id: previous_secret_id } = await requireWebhook(tx, webhookId);
    const secretId = newId();
    await changeWebhook(tx, webhookId, { secret_id: secretId, previous_secret_id, secret_created_at: now });
    return { webhookId, secretId };
  },
  secrets,
});

export const pauseWebhook = operation({
  name: "webhooks.pauseWebhook",
  summary: "Pauses or resumes a webhook. When it resumes, it gets what it missed in the last 30 days.",
  kind: "command",
  input: z.strictObject({ webhookId: webhookIdField, isPaused: z.boolean() }),
  output: z.object({}),
  policy: managesWebhooks,
  async handle({ input: { webhookId, isPaused }, tx }) {
    await requireWebhook(tx, webhookId);
    await changeWebhook(tx, webhookId, { paused_because: isPaused ? "admin" : null, failing_since_at: null });
    return {};
  },
});

/** The webhook's messages are no longer sent. `cleanUp` deletes them once they are old enough. */
export const removeWebhook = operation({
  name: "webhooks.removeWebhook",
  summary: "Removes a webhook.",
  kind: "command",
  input: z.strictObject({ webhookId: webhookIdField }),
  output: z.object({}),
  policy: managesWebhooks,
  async handle({ input, tx }) {
    await tx.deleteFrom("webhooks").where("id", "=", input.webhookId).execute();
    return {};
  },
});
