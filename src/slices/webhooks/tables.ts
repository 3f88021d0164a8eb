/** The tables of the webhooks slice. */
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";

/** An address that is told about events. */
export interface WebhooksTable {
  id: string;
  url: string;
  /** A JSON list. */
  event_types: string;
  /** Decides what it may be told. */
  access_token_id: string;
  /** The token's owner. */
  person_id: string;
  /** The secrets are derived from these ids and the master key. */
  secret_id: string;
  previous_secret_id: string | null;
  secret_created_at: number;
  /** The events up to this position in the event log have become messages. */
  position: number;
  /** Null while it's on. */
  paused_because: "admin" | "gone" | "failing" | null;
  /** The first failure since the last success. */
  failing_since_at: number | null;
}

/** An event for one webhook, and how sending it went. Its id is the `webhook-id`, which stays the same in every attempt. */
export interface WebhookMessagesTable {
  id: string;
  webhook_id: string;
  type: string;
  /** The ids that are sent, as JSON. */
  data: string;
  /** Those among them by which it's deleted. */
  course_id: string | null;
  person_id: string | null;
  occurred_at: number;
  state: "pending" | "delivered" | "failed";
  /** Since it was created or replayed. */
  attempts: number;
  /** The job of the next attempt. Any other job for this message does nothing. */
  job_id: string | null;
  attempted_at: number | null;
  next_attempt_at: number | null;
  problem: string | null;
}

export interface WebhooksTables {
  webhooks: WebhooksTable;
  webhook_messages: WebhookMessagesTable;
}

/** All tables, with the columns that contain personal data. */
export const webhooksTables: Readonly<Record<keyof WebhooksTables, TableFacts>> = {
  webhooks: { personal: ["person_id"] },
  webhook_messages: { personal: ["person_id", "data"], distributedBy: "webhook_id" },
};

/** Declares an operation with these tables. */
export const operation = operationFor<WebhooksTables>();
/** Declares a job with these tables. */
export const job = jobFor<WebhooksTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<WebhooksTables>();
