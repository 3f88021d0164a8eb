/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("cluster/0001-initial", [
    {
      createTable: "cluster_nodes",
      columns: { name: "text not null", report: "json not null", seen_at: "integer not null" },
      key: ["name"],
    },
    {
      createTable: "cluster_probes",
      columns: {
        key: "text not null",
        value: "text not null",
        version: "integer not null",
        written_at: "integer not null",
      },
      key: ["key"],
    },
    { createIndex: "cluster_probes_by_time", on: "cluster_probes", columns: ["written_at"] },
    {
      createTable: "cluster_join_tokens",
      columns: {
        id: "text not null",
        secret_hash: "text not null",
        created_at: "integer not null",
        expires_at: "integer not null",
        used_by: "text",
        used_at: "integer",
        node_id: "text",
        node_label: "text",
        peer_at: "text",
        http_url: "text",
        grpc_at: "text",
      },
      key: ["id"],
    },
    {
      createIndex: "cluster_join_tokens_by_secret",
      on: "cluster_join_tokens",
      columns: ["secret_hash"],
      isUnique: true,
    },
    {
      createIndex: "cluster_join_tokens_by_node",
      on: "cluster_join_tokens",
      columns: ["node_id"],
      isUnique: true,
    },
    {
      createTable: "cluster_authority",
      columns: { id: "integer not null", sealed: "text not null" },
      key: ["id"],
    },
  ]),
];
