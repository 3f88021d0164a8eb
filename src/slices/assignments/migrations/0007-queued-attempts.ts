/** When a student's device says that an attempt was put in its outbox. */
import type { AlterTableBuilder } from "kysely";
import type { Migration } from "#engines/store/port.ts";

export const queuedAttempts: Migration = {
  name: "assignments/0007-queued-attempts",
  up: (schema) => [
    (schema.alterTable("submission_attempts") as AlterTableBuilder).addColumn("queued_at", "integer"),
  ],
};
