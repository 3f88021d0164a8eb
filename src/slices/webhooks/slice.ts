/** Everything that belongs to the webhooks slice. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { cleanUp, webhooksLife } from "./clean-up.ts";
import { collectEvents } from "./collect-events.ts";
import { listWebhooks } from "./list-webhooks.ts";
import { listWebhookMessages, replayFailed, replayMessages, sendTest } from "./messages.ts";
import { webhooks } from "./migrations/0001-webhooks.ts";
import { createWebhook, pauseWebhook, removeWebhook, replaceSecret, updateWebhook } from "./save-webhook.ts";
import { sendMessage } from "./send-message.ts";
import { type WebhooksTables, webhooksTables } from "./tables.ts";

export const webhooksSlice = {
  name: "webhooks",
  grpcService: "WebhooksService",
  summary: "Tells other systems what has happened, in signed messages.",
  operations: [
    listWebhooks,
    createWebhook,
    updateWebhook,
    replaceSecret,
    pauseWebhook,
    removeWebhook,
    listWebhookMessages,
    sendTest,
    replayMessages,
  ],
  migrations: [webhooks],
  tables: webhooksTables,
  jobs: [sendMessage, replayFailed],
  schedules: [collectEvents, cleanUp],
  course: webhooksLife,
  person: personLifeFor<WebhooksTables>()({
    tables: {
      // It stays when its owner is erased, and waits for another access token.
      webhooks: { key: ["id"], authored: ["person_id"] },
      webhook_messages: {
        key: ["id"],
        theirs: ["person_id"],
        shown: "What other systems were told in the last 30 days",
        leaveOut: ["job_id", "problem"],
      },
    },
  }),
} as const satisfies Slice;
