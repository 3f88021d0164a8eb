/** The model registry, deliveries to outside servers, and exports with their consent. */
import type { Migration } from "#engines/store/port.ts";

export const predictions: Migration = {
  name: "predictions/0001-predictions",
  up: (schema) => [
    schema
      .createTable("prediction_models")
      .addColumn("model", "text", (column) => column.notNull().primaryKey())
      .addColumn("job_id", "text", (column) => column.notNull())
      .addColumn("queued_at", "integer", (column) => column.notNull())
      .addColumn("checked_at", "integer")
      .addColumn("example_count", "integer", (column) => column.notNull())
      .addColumn("student_count", "integer", (column) => column.notNull())
      .addColumn("obstacle", "text")
      .addColumn("measured_version_id", "text")
      .addColumn("quality", "text")
      .addColumn("drift", "text"),
    schema
      .createTable("prediction_versions")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("model", "text", (column) => column.notNull())
      .addColumn("number", "integer", (column) => column.notNull())
      .addColumn("status", "text", (column) => column.notNull())
      .addColumn("format", "integer", (column) => column.notNull())
      .addColumn("feature_names", "text", (column) => column.notNull())
      .addColumn("reason", "text", (column) => column.notNull())
      .addColumn("trained_at", "integer", (column) => column.notNull())
      .addColumn("data_hash", "text", (column) => column.notNull())
      .addColumn("example_count", "integer", (column) => column.notNull())
      .addColumn("student_count", "integer", (column) => column.notNull())
      .addColumn("decided_by", "text")
      .addColumn("decided_at", "integer")
      .addColumn("tracked_as", "text")
      .addColumn("held_out", "text", (column) => column.notNull())
      .addColumn("shadow", "text")
      .addColumn("distributions", "text", (column) => column.notNull())
      .addColumn("parameters", "text", (column) => column.notNull()),
    schema
      .createIndex("prediction_versions_by_status")
      .on("prediction_versions")
      .columns(["model", "status"]),
    schema
      .createIndex("prediction_versions_number")
      .unique()
      .on("prediction_versions")
      .columns(["model", "number"]),
    schema
      .createTable("outbound_deliveries")
      .addColumn("destination", "text", (column) => column.notNull().primaryKey())
      .addColumn("address", "text")
      .addColumn("position", "integer", (column) => column.notNull())
      .addColumn("lease_id", "text")
      .addColumn("lease_ends_at", "integer", (column) => column.notNull())
      .addColumn("delivered_at", "integer")
      .addColumn("problem", "text")
      .addColumn("failing_since_at", "integer")
      .addColumn("gap_found_at", "integer"),
    schema
      .createTable("research_consents")
      .addColumn("person_id", "text", (column) => column.notNull().primaryKey())
      .addColumn("given_at", "integer", (column) => column.notNull()),
    schema
      .createTable("feature_exports")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("model", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("purpose", "text", (column) => column.notNull())
      .addColumn("created_by", "text", (column) => column.notNull())
      .addColumn("created_at", "integer", (column) => column.notNull())
      .addColumn("job_id", "text", (column) => column.notNull())
      .addColumn("state", "text", (column) => column.notNull())
      .addColumn("file", "text")
      .addColumn("row_count", "integer", (column) => column.notNull())
      .addColumn("student_count", "integer", (column) => column.notNull())
      .addColumn("suppressed_count", "integer", (column) => column.notNull())
      .addColumn("is_sample", "integer", (column) => column.notNull()),
  ],
};
