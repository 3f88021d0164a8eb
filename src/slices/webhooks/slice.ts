/** Everything that belongs to the webhooks slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { cleanUp } from "./clean-up.ts";
import { collectEvents } from "./collect-events.ts";
import { listWebhooks } from "./list-webhooks.ts";
import { listWebhookMessages, replayFailed, replayMessages, sendTest } from "./messages.ts";
import { migrations } from "./migrations.ts";
import { createWebhook, pauseWebhook, removeWebhook, replaceSecret, updateWebhook } from "./save-webhook.ts";
import { sendMessage } from "./send-message.ts";
import { webhooksTables } from "./tables.ts";

export const webhooksSlice = {
  name: "webhooks",
  grpcService: "WebhooksService",
  uses: ["identity", "courses", "consent"],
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
  migrations,
  tables: webhooksTables,
  jobs: [sendMessage, replayFailed],
  schedules: [collectEvents, cleanUp],
} as const satisfies Slice;
