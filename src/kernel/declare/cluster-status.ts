import type { ClusterView } from "#engines/store/replica/cluster.ts";
import type { NodeReport } from "../cluster/node-reports.ts";

/** What reads can find out about the cluster. */
export interface ClusterStatus {
  view(): ClusterView;
  /** The last report of each node, by id. Nodes without a recent one are missing. */
  reports(): ReadonlyMap<string, NodeReport>;
}
