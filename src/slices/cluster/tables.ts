/** The tables of the cluster slice. They don't include the members of a Raft group, which are in the log itself. */
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";

/** Small values to write and read, to check what the store guarantees. */
export interface ClusterProbesTable {
  key: string;
  value: string;
  /** 1 for the key's first value. Increases with each new one. */
  version: number;
  written_at: number;
}

/** One-time permissions to join. The tokens themselves aren't stored. */
export interface ClusterJoinTokensTable {
  id: string;
  /** SHA-256 of the token's secret. */
  secret_hash: string;
  created_at: number;
  expires_at: number;
  /** The key that used it. From then on it only works for that key, so that an interrupted join can be repeated. */
  used_by: string | null;
  used_at: number | null;
  /** The node that joined with it, and what it said about itself. */
  node_id: string | null;
  node_label: string | null;
  peer_at: string | null;
  http_url: string | null;
  grpc_at: string | null;
}

/** The key of the cluster's own authority, sealed with the master key. */
export interface ClusterAuthorityTable {
  id: number;
  sealed: string;
}

/** The last heartbeat of each node on PostgreSQL. Empty on other engines. */
export interface ClusterNodesTable {
  name: string;
  /** A `NodeReport` as JSON. */
  report: string;
  /** By the database's clock. */
  seen_at: number;
}

export interface ClusterTables {
  cluster_nodes: ClusterNodesTable;
  cluster_probes: ClusterProbesTable;
  cluster_join_tokens: ClusterJoinTokensTable;
  cluster_authority: ClusterAuthorityTable;
}

/** All tables. None of them contains personal data. */
export const clusterTables: Readonly<Record<keyof ClusterTables, TableFacts>> = {
  cluster_nodes: { personal: [] },
  cluster_probes: { personal: [] },
  cluster_join_tokens: { personal: [] },
  cluster_authority: { personal: [] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<ClusterTables>();
