/** The heartbeats of nodes on PostgreSQL. */
import type { Migration } from "#engines/store/port.ts";

export const cluster0002: Migration = {
  name: "cluster/0002-nodes",
  up: (schema) => [
    schema
      .createTable("cluster_nodes")
      .addColumn("name", "text", (column) => column.notNull().primaryKey())
      .addColumn("report", "text", (column) => column.notNull())
      .addColumn("seen_at", "integer", (column) => column.notNull()),
  ],
};
