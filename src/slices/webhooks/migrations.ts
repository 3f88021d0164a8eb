/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("webhooks/0001-initial", [
    {
      createTable: "webhooks",
      columns: {
        id: "text not null",
        url: "text not null",
        event_types: "json not null",
        access_token_id: "text not null",
        person_id: "text not null",
        secret_id: "text not null",
        previous_secret_id: "text",
        secret_created_at: "integer not null",
        position: "integer not null",
        paused_because: "text",
        failing_since_at: "integer",
      },
      key: ["id"],
    },
    {
      createTable: "webhook_messages",
      columns: {
        id: "text not null",
        webhook_id: "text not null",
        type: "text not null",
        data: "json not null",
        course_id: "text",
        person_id: "text",
        occurred_at: "integer not null",
        state: "text not null",
        attempts: "integer not null",
        job_id: "text",
        attempted_at: "integer",
        next_attempt_at: "integer",
        problem: "text",
      },
      key: ["id"],
    },
    { createIndex: "webhook_messages_by_webhook", on: "webhook_messages", columns: ["webhook_id", "id"] },
    {
      createIndex: "webhook_messages_by_state",
      on: "webhook_messages",
      columns: ["webhook_id", "state", "id"],
    },
    { createIndex: "webhook_messages_by_time", on: "webhook_messages", columns: ["occurred_at"] },
    { createIndex: "webhook_messages_by_course", on: "webhook_messages", columns: ["course_id"] },
    { createIndex: "webhook_messages_by_person", on: "webhook_messages", columns: ["person_id"] },
  ]),
];
