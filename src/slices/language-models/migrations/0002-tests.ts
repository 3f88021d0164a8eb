/** Tests of chat models, and their results. */
import type { Migration } from "#engines/store/port.ts";

export const tests: Migration = {
  name: "language-models/0002-tests",
  up: (schema) => [
    schema
      .createTable("language_model_tests")
      .addColumn("model", "text", (column) => column.notNull().primaryKey())
      .addColumn("id", "text", (column) => column.notNull())
      .addColumn("fingerprint", "text", (column) => column.notNull())
      .addColumn("state", "text", (column) => column.notNull())
      .addColumn("failure", "text")
      .addColumn("detail", "text", (column) => column.notNull())
      .addColumn("started_at", "integer", (column) => column.notNull())
      .addColumn("ended_at", "integer"),
    schema
      .createTable("language_model_trials")
      .addColumn("model", "text", (column) => column.notNull())
      .addColumn("ability", "text", (column) => column.notNull())
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("outcome", "text", (column) => column.notNull())
      .addColumn("tried", "integer", (column) => column.notNull())
      .addColumn("mistakes", "text", (column) => column.notNull())
      .addColumn("duration_ms", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("language_model_trials_key", ["model", "ability"]),
  ],
};
