/**
 * What a node of a cluster has in addition to its store: connections to the other nodes, shared files, and a way to add
 * nodes.
 */
import type { Clock } from "#base/clock.ts";
import type { LocalBlobs } from "#engines/blobs/local/open.ts";
import { openReplicatedBlobs } from "#engines/blobs/replicated/open.ts";
import type { Cluster, ClusterNode } from "#engines/store/replica/cluster.ts";
import type { Group } from "#kernel/cluster/group.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { Membership } from "./membership.ts";

export function openGroup(
  { transport, admission }: Membership,
  cluster: Cluster,
  local: LocalBlobs,
  log: Log,
): Group {
  const blobs = openReplicatedBlobs({
    local,
    peers: transport.peers,
    group: () => cluster.view(),
    report: (report) =>
      log(report.kind === "not_mended" ? "error" : "info", "files of the cluster", { ...report }),
  });
  return { peers: transport.peers, blobs, admission };
}

/** Logs when this node becomes the leader or stops being it, and which node is the leader. */
export function logLeadership(cluster: Cluster, log: Log): () => void {
  let led = false;
  return cluster.onLeadership(({ isLeader, leaderId }) => {
    const { term, nodes } = cluster.view();
    const name = nodes.find(({ id }) => id === leaderId)?.about.name ?? null;
    const facts = { term, leaderId, leader: name };
    if (isLeader && !led)
      log("info", "this node is now the leader", { event: "leadership-gained", ...facts });
    else if (!isLeader && led)
      log("info", "this node is no longer the leader", { event: "leadership-lost", ...facts });
    else if (leaderId === null) log("warn", "no leader found", { event: "leader-lost", ...facts });
    else log("info", "another node is the leader", { event: "leader-found", ...facts });
    led = isLeader;
  });
}

/** Longer than a normal election. */
const handOverMsMax = 3_000;

/** Makes another node the leader before this one stops, so that commands don't wait for an election. */
export async function handOver(cluster: Cluster, clock: Clock, log: Log): Promise<void> {
  const { role, selfId, nodes } = cluster.view();
  const isFit = (each: ClusterNode) => each.id !== selfId && each.role === "voter" && each.isReachable;
  if (role !== "leader" || !nodes.some(isFit)) return;
  let cancel = () => {};
  const limit = new Promise<void>((resolve) => {
    cancel = clock.after(handOverMsMax, resolve);
  });
  try {
    await Promise.race([cluster.transferLeadership(null), limit]);
  } catch (error) {
    // The others will elect one anyway.
    log("info", "couldn't make another node the leader", {
      err: error instanceof Error ? error.message : String(error),
    });
  } finally {
    cancel();
  }
}
