/** Sends a message, and plans the next attempt if that fails. Each attempt is a job that can run on any node. */

import type { Kysely } from "kysely";
import { z } from "zod";
import type { JsonObject } from "#base/json.ts";
import { dayMs, hourMs, minuteMs } from "#base/time-units.ts";
import { OutboundFailure } from "#engines/outbound/port.ts";
import type { AnyNodeRun, Lane } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import { logDisclosure } from "#slices/consent/api.ts";
import { signedHeaders } from "./signing.ts";
import { job, type WebhookMessagesTable, type WebhooksTables } from "./tables.ts";
import { actorOfToken, changeWebhook, findWebhook, maySee, offersByType } from "./webhooks.ts";

/** The pauses between attempts that Standard Webhooks suggests: ten attempts in about three days. */
const retryMs = [
  5_000,
  5 * minuteMs,
  30 * minuteMs,
  ...[2, 5, 10, 14, 20, 24].map((hours) => hours * hourMs),
];
/** After this long without a success, a webhook is paused. */
const failingMsMax = 3 * dayMs;
const timeoutMs = 15_000;
export const testEventType = "webhook.test";

/**
 * These jobs mostly wait for the network, so several run at a time. They wait while the school is closed, so that a restored copy
 * sends nothing again.
 */
const lane: Lane = { name: "webhooks", runningMax: 8, waitsWhileClosed: true };

const Address = z.strictObject({ webhookId: z.string(), messageId: z.string() });
type Address = z.output<typeof Address>;

/** `status` is null without an answer. `isWithheld`: we didn't try, and won't unless it's replayed. */
type Outcome = { jobId: string; problem: string | null; status: number | null; isWithheld: boolean };

function findMessage(db: Kysely<WebhooksTables>, { webhookId, messageId }: Address) {
  return db
    .selectFrom("webhook_messages")
    .selectAll()
    .where("webhook_id", "=", webhookId)
    .where("id", "=", messageId)
    .executeTakeFirst();
}

async function changeMessage(
  tx: Kysely<WebhooksTables>,
  address: Address,
  changes: Partial<WebhookMessagesTable>,
) {
  await tx
    .updateTable("webhook_messages")
    .set(changes)
    .where("webhook_id", "=", address.webhookId)
    .where("id", "=", address.messageId)
    .execute();
}

/** The columns of a message whose next attempt is at `at`. Webhooks take turns, so a slow one holds up no other. */
async function plan({ enqueue }: Step<WebhooksTables>, address: Address, at: number) {
  const job_id: string = await enqueue(sendMessage, address, { notBefore: at, batchId: address.webhookId });
  return { state: "pending", job_id, next_attempt_at: at } as const;
}

export async function addMessage(
  step: Step<WebhooksTables>,
  webhookId: string,
  { type, data, at }: { readonly type: string; readonly data: JsonObject; readonly at: number },
): Promise<string> {
  const id = step.newId();
  const idIn = (value: unknown) => (typeof value === "string" ? value : null);
  await step.tx
    .insertInto("webhook_messages")
    .values({
      id,
      webhook_id: webhookId,
      type,
      data,
      course_id: idIn(data.courseId),
      person_id: idIn(data.intoId ?? data.personId ?? data.studentId),
      occurred_at: at,
      attempts: 0,
      ...(await plan(step, { webhookId, messageId: id }, step.now)),
    })
    .execute();
  return id;
}

/** Starts a message's attempts over. */
export async function replay(step: Step<WebhooksTables>, address: Address): Promise<void> {
  await changeMessage(step.tx, address, { attempts: 0, ...(await plan(step, address, step.now)) });
}

/** What the receiver gets. */
export function bodyOf({ type, occurred_at, data }: WebhookMessagesTable): string {
  return JSON.stringify({ type, timestamp: new Date(occurred_at).toISOString(), data });
}

async function attempt({
  jobId,
  input,
  read,
  services,
  now,
  signal,
}: AnyNodeRun<WebhooksTables, Address, never>) {
  const withheld = (problem: string): Outcome => ({ jobId, problem, status: null, isWithheld: true });
  const found = await read(async (database) => {
    const webhook = await findWebhook(database, input.webhookId);
    const message = await findMessage(database, input);
    if (webhook === undefined || message?.job_id !== jobId) return withheld("It's no longer waiting.");
    if (message.type === testEventType) return { webhook, message };
    if (webhook.paused_because !== null) return withheld("The webhook was paused.");
    // Access is checked again before each attempt, because days may have passed since the message was created.
    const actor = await actorOfToken(database, webhook.access_token_id, now);
    const offer = offersByType(services.slices).get(message.type);
    const isVisible =
      actor &&
      offer &&
      (await maySee({ database, actor, now, slices: services.slices }, offer, message.data));
    return isVisible ? { webhook, message } : withheld("The webhook's access token can no longer see this.");
  });
  if ("isWithheld" in found) return found;

  const body = bodyOf(found.message);
  const headers = signedHeaders(services.tokens, found.webhook, { id: input.messageId, body, now });
  try {
    const { ok, status } = await services.outbound.request(found.webhook.url, {
      method: "POST",
      headers,
      body,
      timeoutMs,
      signal,
    });
    // The answer's body is never kept, so a webhook is no way to read from another server.
    return {
      jobId,
      problem: ok ? null : `The receiver answered with status ${status}.`,
      status,
      isWithheld: false,
    };
  } catch (error) {
    if (!(error instanceof OutboundFailure)) throw error;
    return { jobId, problem: error.message, status: null, isWithheld: false };
  }
}

async function record(step: Step<WebhooksTables>, address: Address, outcome: Outcome): Promise<void> {
  const { tx, now } = step;
  const { problem, status } = outcome;
  const webhook = await findWebhook(tx, address.webhookId);
  const message = await findMessage(tx, address);
  if (message?.job_id !== outcome.jobId) return;
  const ended = { problem, job_id: null, next_attempt_at: null };
  if (outcome.isWithheld || webhook === undefined)
    return changeMessage(tx, address, { ...ended, state: "failed" });

  // The disclosure is logged even after a failure, because the receiver may have read the message anyway.
  if (message.person_id !== null)
    await logDisclosure(step, {
      kind: "webhook",
      personIds: [message.person_id],
      recipient: new URL(webhook.url).host,
    });

  const failingSince = problem === null ? null : (webhook.failing_since_at ?? now);
  const pausedBecause =
    status === 410 ? "gone" : now - (failingSince ?? now) >= failingMsMax ? "failing" : null;
  // Most attempts leave the webhook's row alone, so that they don't conflict with each other.
  if (failingSince !== webhook.failing_since_at || pausedBecause !== null)
    await changeWebhook(tx, webhook.id, {
      failing_since_at: failingSince,
      paused_because: webhook.paused_because ?? pausedBecause,
    });

  const isFinal = problem === null || pausedBecause !== null || message.type === testEventType;
  const pauseMs = isFinal ? undefined : retryMs[message.attempts];
  // Up to a tenth later, so that the messages of an outage don't all come back at the same time.
  const jitter = 1 + (step.random(1)[0] ?? 0) / 2_560;
  await changeMessage(tx, address, {
    ...ended,
    attempts: message.attempts + 1,
    attempted_at: now,
    state: problem === null ? "delivered" : "failed",
    ...(pauseMs !== undefined && (await plan(step, address, now + Math.round(pauseMs * jitter)))),
  });
}

function giveUp({
  tx,
  input,
  reason,
}: Step<WebhooksTables> & { input: Address; reason: string }): Promise<void> {
  return changeMessage(tx, input, { state: "failed", problem: reason, job_id: null, next_attempt_at: null });
}

export const sendMessage = job({
  name: "webhooks.sendMessage",
  title: "Send a webhook message",
  lane,
  where: "anyNode",
  inputSchema: Address,
  run: attempt,
  finish: (step): Promise<void> => record(step, step.input, step.result),
  fail: giveUp,
  discard: giveUp,
});
