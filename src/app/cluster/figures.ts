/** The metrics of the cluster for `/metrics`, as this node sees them. */
import { Unavailable } from "#engines/errors.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { ClusterState } from "./status.ts";

const actor = { kind: "system", name: "metrics" } as const;

/** Returns null instead of failing while this node can't read its store, because that is when the other metrics are needed most. */
export function unlessUnavailable<Value>(reading: Promise<Value>): Promise<Value | null> {
  return reading.catch((error: unknown) => {
    if (error instanceof Unavailable) return null;
    throw error;
  });
}

/** The disk is measured separately, because a node with a full disk refuses reads. */
export async function clusterFigures(
  kernel: Pick<Kernel, "callAs">,
  disk: { readonly freeBytes: number },
): Promise<Readonly<Record<string, number>>> {
  const answer = await unlessUnavailable(kernel.callAs(actor, "cluster.getCluster", {}));
  const ofDisk = { disk_free_bytes: disk.freeBytes };
  if (answer === null) return ofDisk;
  const { nodes, concerns, answeredBy } = answer.output as unknown as ClusterState;
  const self = nodes.find(({ id }) => id === answeredBy);
  const clockOffMs = self?.clockOffMs ?? 0;
  const clocks = concerns.filter(({ kind }) => kind.startsWith("clock"));
  // A stopped node is also behind, but other metrics tell that.
  const behindMs = nodes.flatMap((node) => (node.isReachable ? [node.behindMs ?? 0] : []));
  return {
    ...ofDisk,
    cluster_nodes_unreachable: nodes.filter(({ isReachable }) => !isReachable).length,
    cluster_follower_behind_seconds_max: Math.max(0, ...behindMs) / 1_000,
    cluster_clock_ahead_seconds: clockOffMs / 1_000,
    cluster_clocks_apart_seconds: Math.max(0, ...clocks.map(({ durationMs }) => durationMs)) / 1_000,
  };
}
