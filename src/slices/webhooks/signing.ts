/** Signatures as in Standard Webhooks 1.0 (standardwebhooks.com), so that receivers can use its libraries. */
import { createHmac } from "node:crypto";
import { dayMs } from "#base/time-units.ts";
import type { TokenSealer } from "#kernel/declare/services.ts";
import type { WebhooksTable } from "./tables.ts";

/** How long a replaced secret signs too, so that the receiver can switch without losing a message. */
const overlapMs = dayMs;

const keyFor = (tokens: TokenSealer, secretId: string) => Buffer.from(tokens.secretFor("webhook", secretId));

/** The secret as receivers get it. */
export function secretText(tokens: TokenSealer, secretId: string): string {
  return `whsec_${keyFor(tokens, secretId).toString("base64")}`;
}

/** The headers of one attempt. */
export function signedHeaders(
  tokens: TokenSealer,
  webhook: WebhooksTable,
  { id, body, now }: { readonly id: string; readonly body: string; readonly now: number },
): Record<string, string> {
  const timestamp = Math.floor(now / 1_000);
  const previous = now < webhook.secret_created_at + overlapMs ? webhook.previous_secret_id : null;
  const signatures = [webhook.secret_id, ...(previous === null ? [] : [previous])].map((secretId) =>
    createHmac("sha256", keyFor(tokens, secretId)).update(`${id}.${timestamp}.${body}`).digest("base64"),
  );
  return {
    "content-type": "application/json",
    "webhook-id": id,
    "webhook-timestamp": String(timestamp),
    "webhook-signature": signatures.map((signature) => `v1,${signature}`).join(" "),
  };
}
