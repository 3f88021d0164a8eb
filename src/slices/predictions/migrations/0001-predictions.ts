/** The model registry. */
import type { Migration } from "#engines/store/port.ts";

export const predictions: Migration = {
  name: "predictions/0001-predictions",
  up: (schema) => [
    schema
      .createTable("prediction_versions")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("model", "text", (column) => column.notNull())
      .addColumn("status", "text", (column) => column.notNull())
      .addColumn("format", "integer", (column) => column.notNull())
      .addColumn("feature_names", "text", (column) => column.notNull())
      .addColumn("parameters", "text", (column) => column.notNull()),
    schema
      .createIndex("prediction_versions_by_status")
      .on("prediction_versions")
      .columns(["model", "status"]),
  ],
};
