/** The tables of the webhooks slice. */

import { integer, json, text, textList } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { anyJsonObject } from "#kernel/declare/json-schemas.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";

export const webhooksTables = declareTables({
  /** An address that is told about events. */
  webhooks: table({
    columns: {
      id: text,
      url: text,
      event_types: textList,
      /** The webhook only gets events about things that this token can read. */
      access_token_id: text,
      /** The token's owner. */
      person_id: text,
      /** The secrets are derived from these ids and the master key. */
      secret_id: text,
      previous_secret_id: text.orNull,
      secret_created_at: integer,
      /** The events up to this position in the event log have become messages. */
      position: integer,
      /** Null while it's on. */
      paused_because: text.as<"admin" | "gone" | "failing">().orNull,
      /** The first failure since the last success. */
      failing_since_at: integer.orNull,
    },
    key: ["id"],
    personal: ["person_id"],
    // It stays when its owner is erased, and waits for another access token.
    person: { authored: ["person_id"], inView: false },
  }),

  /** An event for one webhook, and how sending it went. Its id is the `webhook-id`, which stays the same in every attempt. */
  webhook_messages: table({
    columns: {
      id: text,
      webhook_id: text,
      type: text,
      /** The ids that are sent. */
      data: json(anyJsonObject),
      /** The course and the person that the message is about, so that it's deleted along with them. */
      course_id: text.orNull,
      person_id: text.orNull,
      occurred_at: integer,
      state: text.as<"pending" | "delivered" | "failed">(),
      /** Since it was created or replayed. */
      attempts: integer,
      /** The job of the next attempt. Any other job for this message does nothing. */
      job_id: text.orNull,
      attempted_at: integer.orNull,
      next_attempt_at: integer.orNull,
      problem: text.orNull,
    },
    key: ["id"],
    indexes: {
      webhook_messages_by_webhook: ["webhook_id", "id"],
      webhook_messages_by_state: ["webhook_id", "state", "id"],
      webhook_messages_by_time: ["occurred_at"],
      webhook_messages_by_course: ["course_id"],
      webhook_messages_by_person: ["person_id"],
    },
    distributedBy: "webhook_id",
    personal: ["person_id", "data"],
    person: {
      theirs: ["person_id"],
      shown: "What other systems were told in the last 30 days",
      leaveOut: ["job_id", "problem"],
      inView: false,
    },
  }),
});

export type WebhooksTables = RowsOf<typeof webhooksTables>;
export type WebhooksTable = WebhooksTables["webhooks"];
export type WebhookMessagesTable = WebhooksTables["webhook_messages"];

/** Declares an operation with these tables. */
export const operation = operationFor<WebhooksTables>();
/** Declares a job with these tables. */
export const job = jobFor<WebhooksTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<WebhooksTables>();
