/** The state of a cluster for people: a table of its nodes, and any problems. */
import type { z } from "zod";
import { bytesText, render } from "#api/cli/render.ts";
import type { ClusterNode, ClusterState as StateSchema } from "#slices/cluster/schema.ts";
import { fleetText, problemText } from "../fleet/fleet-text.ts";

/** The result of `cluster.getCluster`. */
export type ClusterState = z.output<typeof StateSchema>;
type Concern = ClusterState["concerns"][number];
export type NodeState = z.output<typeof ClusterNode>;

/** More than a normal delay. */
const lagEntriesMax = 10_000;

/** Problems for the admin, one sentence each. Empty if all is well. */
export function healthOf(state: ClusterState): readonly string[] {
  if (state.kind === "database") return state.fleet?.problems.map(problemText) ?? [];
  const voters = state.nodes.filter(({ role }) => role === "voter");
  const reachable = voters.filter(({ isReachable }) => isReachable);
  const problems: string[] = [];
  if (state.leaderId === null)
    problems.push("There is no leader. Changes wait until most of the nodes can reach each other.");
  if (reachable.length <= voters.length / 2)
    problems.push(
      `Only ${reachable.length} of ${voters.length} voting nodes can be reached, which isn't a majority.`,
    );
  for (const concern of state.concerns) problems.push(concernText(concern, state));
  // Only a leader can remove a node.
  const mayRemove = state.leaderId !== null;
  for (const node of state.nodes) problems.push(...troubleOf(node, mayRemove));
  return problems;
}

/** A sentence that says what is wrong and what to do. */
export function concernText({ kind, nodeId, durationMs }: Concern, state: ClusterState): string {
  const node = state.nodes.find(({ id }) => id === nodeId);
  const name = node?.name || "This node";
  const duration = durationText(durationMs);
  if (kind === "behind")
    return `${name} has been behind the leader for ${duration}. If this continues, check its log and the network.`;
  if (kind === "certificate_expires")
    return `The TLS certificate of ${name} expires in ${duration}. Renew it. The node uses the new files automatically.`;
  if (kind === "certificate_expired")
    return `The TLS certificate of ${name} expired ${duration} ago, so browsers reject this node. Renew it. The node uses the new files automatically.`;
  if (kind === "disk_low")
    return `${name} has ${bytesText(node?.diskFreeBytes ?? 0)} of disk space left. Free up space: a node with a full disk can't accept changes.`;
  if (kind === "clocks_differ")
    return `The nodes' clocks are ${duration} apart, and there is no majority to say which are right. Check each clock, and keep them all correct with NTP. ${lateWork}`;
  const off = `The clock of ${name} is ${duration} ${kind === "clock_ahead" ? "ahead of" : "behind"} the others`;
  return node?.isLeader === true
    ? `${off}, and it's the leader. ${lateWork} Correct its clock with NTP. Until then, make another node the leader with lyceum cluster transfer.`
    : `${off}. Correct it with NTP before this node becomes the leader.`;
}

/** The effect of a wrong clock. */
const lateWork = "Submissions could be marked as late or on time by mistake.";

/** What is wrong with one node, one sentence each. */
export function troubleOf(node: NodeState, mayRemove: boolean): string[] {
  const { id, name, isReachable, lagEntries, trouble } = node;
  // A node with a full disk says so, but no longer confirms changes, so the leader counts it as unreachable.
  if (!isReachable && trouble === null) {
    const orRemove = mayRemove ? `, or remove it with lyceum cluster remove ${name}` : "";
    return [`${name} (${id}) can't be reached. Start it${orRemove}.`];
  }
  return [
    ...(trouble === null ? [] : [`${name} (${id}) says: ${trouble}`]),
    ...(lagEntries !== null && lagEntries > lagEntriesMax
      ? [`${name} is ${lagEntries} entries behind.`]
      : []),
  ];
}

/** The nodes by version. With more than one, an update is under way. */
export function versionsOf({ nodes }: ClusterState): ReadonlyMap<string | null, readonly NodeState[]> {
  return Map.groupBy(
    nodes.filter(({ version }) => version !== null),
    ({ version }) => version,
  );
}

/**
 * Describes an update that is under way. It isn't listed as a problem, because admins and scripts wait until there are no
 * problems before they update the next node.
 */
function updateText(versions: ReturnType<typeof versionsOf>, problems: readonly string[]): string {
  const where = [...versions].map(
    ([version, nodes]) => `${version} on ${nodes.map(({ name }) => name).join(", ")}`,
  );
  const next =
    problems.length === 0
      ? "Update the next node."
      : "Fix the problems above before you update the next node.";
  return `An update is under way: ${where.join("; ")}. ${next} Some requests can fail until all nodes run the same version.`;
}

export function statusText(state: ClusterState, problems: readonly string[], now: number): string {
  if (state.fleet !== undefined) return fleetText(state.fleet);
  const leader = state.nodes.find(({ id }) => id === state.leaderId);
  const since = state.leaderSince === null ? "" : `, for ${durationText(now - state.leaderSince)}`;
  const table = render(
    state.nodes.map((node) => ({
      name: node.name,
      id: node.id,
      role: node.isLeader ? "leader" : node.role,
      reachable: node.isReachable,
      behind: node.lagEntries,
      "free disk space": node.diskFreeBytes === null ? null : bytesText(node.diskFreeBytes),
      snapshot: node.lastSnapshotAt === null ? null : `${durationText(now - node.lastSnapshotAt)} ago`,
      address: node.httpUrl,
      peers: node.peerAddress,
      version: node.version,
    })),
  );
  const lines = problems.map((problem) => `! ${problem}`);
  const versions = versionsOf(state);
  if (versions.size > 1) lines.push(updateText(versions, problems));
  const verdict = lines.length === 0 ? "All is well." : lines.join("\n");
  return (
    `Cluster ${state.clusterId}, leader: ${leader === undefined ? "none" : leader.name}${since}.\n\n` +
    `${table}\n${verdict}\n`
  );
}

/** The node with this id, or the only one with this name. Null if there is none or several. */
export function findNode(state: ClusterState, named: string): NodeState | null {
  const byId = state.nodes.find(({ id }) => id === named);
  if (byId !== undefined) return byId;
  const [only, ...others] = state.nodes.filter(({ name }) => name === named);
  return only !== undefined && others.length === 0 ? only : null;
}

/** `90000` as `1 min`, in the largest suitable unit. */
export function durationText(durationMs: number): string {
  const seconds = Math.max(0, Math.floor(durationMs / 1_000));
  if (seconds < 60) return `${seconds} s`;
  if (seconds < 3_600) return `${Math.floor(seconds / 60)} min`;
  if (seconds < 86_400) return `${Math.floor(seconds / 3_600)} h`;
  return `${Math.floor(seconds / 86_400)} days`;
}
