/** The tables of the cluster slice. They don't include the members of a Raft group, which are in the log itself. */

import { integer, json, text } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { NodeReport } from "./fleet/schema.ts";

export const clusterTables = declareTables({
  /** The last heartbeat of each node on PostgreSQL. Empty on other engines. */
  cluster_nodes: table({
    columns: {
      name: text,
      report: json(NodeReport),
      /** By the database's clock. */
      seen_at: integer,
    },
    key: ["name"],
    personal: [],
  }),

  /** Small values to write and read, to check what the store guarantees. */
  cluster_probes: table({
    columns: {
      key: text,
      value: text,
      /** 1 for the key's first value. Increases with each new one. */
      version: integer,
      written_at: integer,
    },
    key: ["key"],
    indexes: { cluster_probes_by_time: ["written_at"] },
    personal: [],
  }),

  /** One-time permissions to join. The tokens themselves aren't stored. */
  cluster_join_tokens: table({
    columns: {
      id: text,
      /** SHA-256 of the token's secret. */
      secret_hash: text,
      created_at: integer,
      expires_at: integer,
      /** The key that used it. From then on it only works for that key, so that an interrupted join can be repeated. */
      used_by: text.orNull,
      used_at: integer.orNull,
      /** The node that joined with it, and what it said about itself. */
      node_id: text.orNull,
      node_label: text.orNull,
      peer_at: text.orNull,
      http_url: text.orNull,
      grpc_at: text.orNull,
    },
    key: ["id"],
    unique: { cluster_join_tokens_by_secret: ["secret_hash"], cluster_join_tokens_by_node: ["node_id"] },
    personal: [],
  }),

  /** The key of the cluster's own authority, sealed with the master key. */
  cluster_authority: table({
    columns: { id: integer, sealed: text },
    key: ["id"],
    personal: [],
  }),
});

export type ClusterTables = RowsOf<typeof clusterTables>;
export type ClusterProbesTable = ClusterTables["cluster_probes"];
export type ClusterJoinTokensTable = ClusterTables["cluster_join_tokens"];

/** Declares an operation with these tables. */
export const operation = operationFor<ClusterTables>();
