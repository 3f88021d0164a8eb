/** `lyceum cluster leave`: removes the node of this data folder from its cluster for good, then stops it. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Clock } from "#base/clock.ts";
import { saveSecret } from "#engines/peer/trust/credentials-folder.ts";
import { DataFolderRefused } from "#engines/store/folder-refused.ts";
import type { Cluster } from "#engines/store/replica/cluster.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { askRunningNode } from "../control-socket.ts";
import { exits } from "../lifecycle/run-node.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";

const leftName = "left.json";
const lookEveryMs = 200;
/**
 * A new membership applies as soon as it's in the log, but can be undone until it's committed, which a removed node may
 * never learn. After this time it won't be undone, or an admin wanted it anyway.
 */
const standsForMs = 3_000;

/** Asks the running node to leave. Returns the exit status. */
export async function leave(
  config: Config,
  confirm: (question: string) => Promise<void>,
  say: (text: string) => void,
): Promise<number> {
  const { data, clusterNote, cluster } = dataPathsOf(config);
  if (!existsSync(clusterNote)) throw new ConfigError(`The node in ${data} isn't in a cluster.`);
  refuseLeft(cluster, data);
  await confirm("Remove this node from its cluster? It can't rejoin with its old data.");
  if ((await askRunningNode(data, "leave")) === null)
    throw new ConfigError(
      `The node in ${data} isn't running. Start it and try again, or remove it from another node with: lyceum cluster remove <name>`,
    );
  say(`The node has left its cluster and is stopping. You no longer need its data folder ${data}.\n`);
  return exits.ok;
}

export interface LeaveDependencies {
  readonly kernel: Kernel;
  readonly cluster: Cluster;
  readonly clock: Clock;
}

/** Removes this node from inside. It first makes another node the leader, so that commands barely wait. */
export async function leaveCluster({ kernel, cluster, clock }: LeaveDependencies): Promise<void> {
  const actor = { kind: "system", name: "cluster leave" } as const;
  const { selfId, role, nodes } = cluster.view();
  if (nodes.length <= 1)
    throw new Error("This is the only node in its cluster. Without it, the school would be gone.");
  if (role === "leader") await cluster.transferLeadership(null);
  const removal = kernel.callAs(actor, "cluster.removeNode", { nodeId: selfId });
  // The other nodes stop talking to a removed node, so it may notice that it's out but never get the answer.
  const looking = new AbortController();
  await Promise.race([removal, removed(cluster, clock, looking.signal)]).finally(() => looking.abort());
  removal.catch(() => {
    // The node is already out of the cluster, so a late error only means that the others no longer answer it.
  });
}

/**
 * Notices when an admin removes this node from elsewhere. It must then stop, because its data is no longer updated.
 * Returns whether that happened before `signal`.
 */
export async function untilRemoved({
  cluster,
  clock,
  signal,
}: Pick<LeaveDependencies, "cluster" | "clock"> & { readonly signal: AbortSignal }): Promise<boolean> {
  // A new node is only a member once the leader has told it.
  await until(() => cluster.view().wasMember, { clock, signal });
  await removed(cluster, clock, signal);
  return !signal.aborted;
}

/** Records that this folder's node has left the cluster, so that it doesn't start again. Only the first call counts. */
export function departureFrom(folder: string, clock: Clock): () => Promise<void> {
  let noted: Promise<void> | null = null;
  return () => {
    const note = { leftAt: new Date(clock.now()).toISOString() };
    noted ??= saveSecret(join(folder, leftName), `${JSON.stringify(note)}\n`);
    return noted;
  };
}

/** Resolves once this node has had no membership and no leader for a while. */
async function removed(cluster: Cluster, clock: Clock, signal: AbortSignal): Promise<void> {
  let since: number | null = null;
  await until(
    () => {
      // If a leader talks to this node, it may not have read yet that it's a member.
      const isOut = !isMemberOf(cluster) && cluster.view().leaderId === null;
      since = isOut ? (since ?? clock.monotonic()) : null;
      return since !== null && clock.monotonic() - since >= standsForMs;
    },
    { clock, signal },
  );
}

function isMemberOf(cluster: Cluster): boolean {
  const { selfId, nodes } = cluster.view();
  return nodes.some(({ id }) => id === selfId);
}

/** Resolves when `isSo` is true, or when no one is waiting. */
async function until(
  isSo: () => boolean,
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<void> {
  while (!isSo() && !signal.aborted) await new Promise<void>((resolve) => clock.after(lookEveryMs, resolve));
}

/** Whether the node in this folder has left its cluster for good. */
export function hasLeft(clusterFolder: string): boolean {
  return existsSync(join(clusterFolder, leftName));
}

/** Refuses to use the data of a node that has left. */
export function refuseLeft(clusterFolder: string, data: string): void {
  if (hasLeft(clusterFolder))
    throw new DataFolderRefused(
      `The node in ${data} has left its cluster, so its data is out of date. To use this machine again, empty the folder and join again: lyceum cluster join <token>`,
    );
}
