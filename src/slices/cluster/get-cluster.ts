import { z } from "zod";
import { exactTime } from "#base/time.ts";
import type { ClusterStatus } from "#kernel/declare/cluster-status.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { judgeClocks } from "./clocks.ts";
import { concernsOf } from "./concerns.ts";
import { fleetStateOf } from "./fleet/fleet-state.ts";
import { knownNodes } from "./fleet/heartbeats.ts";
import { ClusterState } from "./schema.ts";
import { operation } from "./tables.ts";

/** Returns the state of the cluster as the answering node sees it. What other nodes report is a few seconds old. */
export const getCluster = operation({
  name: "cluster.getCluster",
  summary: "Returns the cluster's nodes, the leader, the nodes that are behind, and free disk space.",
  kind: "read",
  input: z.strictObject({}),
  output: ClusterState,
  recheckMs: () => 2_000,
  policy: hasRole("admin"),
  examples: [{ summary: "Get the whole cluster", input: {} }],
  handle: async ({ cluster, now, db }) =>
    cluster === null
      ? { ...inDatabase, fleet: fleetStateOf(await knownNodes(db)) }
      : stateOf(cluster, exactTime(now)),
});

const inDatabase: z.output<typeof ClusterState> = {
  kind: "database",
  clusterId: "",
  answeredBy: "",
  leaderId: null,
  leaderSince: null,
  term: 0,
  commitIndex: 0,
  appliedIndex: 0,
  nodes: [],
  concerns: [],
  lastSnapshot: null,
  rebuilding: null,
};

function stateOf(cluster: ClusterStatus, now: number): z.output<typeof ClusterState> {
  const view = cluster.view();
  const reports = cluster.reports();
  const clocks = judgeClocks(
    [...reports].flatMap(([nodeId, { clock }]) => (clock === null ? [] : [{ nodeId, ...clock }])),
  );
  const leaderSays = view.leaderId === null ? undefined : reports.get(view.leaderId);
  const nodes = view.nodes.map(
    ({ id, role, about, isLeader, isReachable, version, lagEntries, behindMs, state }) => {
      const report = reports.get(id) ?? null;
      return {
        id,
        role,
        isLeader,
        isReachable,
        version,
        ...about,
        // Only the leader knows the progress of each log. Others use each node's own report.
        lagEntries: lagEntries ?? report?.lagEntries ?? null,
        behindMs: behindMs ?? leaderSays?.behindMs[id] ?? null,
        progress: state,
        appliedIndex: report?.appliedIndex ?? null,
        diskFreeBytes: report?.diskFreeBytes ?? null,
        diskBytes: report?.diskBytes ?? null,
        lastSnapshotAt: report?.lastSnapshotAt ?? null,
        clockOffMs: clocks.offMs?.get(id) ?? null,
        certificateExpiresAt: report?.certificateExpiresAt ?? null,
        trouble: report?.rebuilding ?? report?.readOnlyBecause ?? null,
      };
    },
  );
  return {
    kind: view.nodes.length > 1 ? "group" : "alone",
    clusterId: view.clusterId,
    answeredBy: view.selfId,
    leaderId: view.leaderId,
    leaderSince: view.leaderSince,
    term: view.term,
    commitIndex: view.commitIndex,
    appliedIndex: view.appliedIndex,
    nodes,
    concerns: concernsOf(nodes, clocks, now),
    lastSnapshot: view.lastSnapshot,
    rebuilding: view.rebuilding,
  };
}
