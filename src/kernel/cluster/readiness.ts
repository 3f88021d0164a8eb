/**
 * Whether this node should get requests. A node that is rebuilding or far behind refuses them instead of answering with
 * old data.
 */
import type { Clock } from "#base/clock.ts";
import { Unavailable } from "#engines/errors.ts";
import type { Store } from "#engines/store/port.ts";
import type { Cluster } from "#engines/store/replica/cluster.ts";
import type { Leadership } from "./leadership.ts";

/** How many entries a node can be behind and still answer reads. */
const behindEntriesMax = 2_000;
/** How long a node can be without a leader before it asks for no more requests. */
const leaderlessMsMax = 5_000;
const lookEveryMs = 100;
const arriveRetryMs = 100;
/** How long a starting node can catch up before it opens its transports and says that it isn't ready. */
export const arriveMsMax = 10_000;

export interface Readiness {
  /**
   * Resolves when this node has everything that the others had when it started, or after `waitMs`. Then it continues
   * trying.
   */
  arrived(waitMs: number): Promise<void>;
  /** Throws `Unavailable` if this node can't answer reads right now. With `needsTime`, also while it's cut off. */
  demandReadable(read?: { readonly needsTime: true }): void;
  /** For how many milliseconds this node has been cut off from the others. 0 if it isn't, and during a short election. */
  cutOffMs(): number;
  /** Why requests should go to another node, or null. For load balancers. */
  unready(): string | null;
  close(): void;
}

export function createReadiness(dependencies: {
  readonly store: Pick<Store, "read" | "status">;
  readonly cluster: Pick<Cluster, "view">;
  readonly leadership: Pick<Leadership, "changed" | "leaderId" | "leaderlessSince" | "onChange">;
  /** What the other nodes have applied, by their latest reports. */
  readonly reports: () => ReadonlyMap<string, { readonly appliedIndex: number }>;
  readonly clock: Clock;
}): Readiness {
  const { store, cluster, leadership, reports, clock } = dependencies;
  let hasArrived = false;
  let isClosed = false;
  let lookedAt = Number.NEGATIVE_INFINITY;
  let unreadable: string | null = null;

  /** Catches up with where the others were when this node started or came back, because its own data can be old. */
  async function arrive(): Promise<void> {
    while (!hasArrived && !isClosed) {
      try {
        await store.read(async () => null, { strong: true });
        hasArrived = true;
      } catch {
        // The store reports its own errors. The node isn't ready until this works.
        await leadership.changed(arriveRetryMs);
      }
    }
  }

  // Why this node can't answer reads, or null. The answer is cached for a moment, because every read asks.
  function look(): string | null {
    if (!hasArrived) return "This node is catching up with the others.";
    const now = clock.monotonic();
    if (now - lookedAt < lookEveryMs) return unreadable;
    lookedAt = now;
    const { selfId, nodes, rebuilding, commitIndex, appliedIndex } = cluster.view();
    const behind = commitIndex - appliedIndex;
    // With a full disk, a node doesn't learn what the others commit. Without a leader, all nodes are read-only for a
    // moment, and their data is good enough.
    const trouble = leadership.leaderId === null ? null : store.status().readOnlyBecause;
    const misses = trouble === null ? 0 : newestOf(reports()) - appliedIndex;
    if (!nodes.some(({ id }) => id === selfId)) unreadable = "This node was removed from the cluster.";
    else if (rebuilding !== null) unreadable = `This node is rebuilding its data: ${rebuilding}.`;
    else if (behind > behindEntriesMax)
      unreadable = `This node is ${behind} entries behind the others and is catching up.`;
    else if (misses > 0)
      unreadable = `This node is ${misses} entries behind the others and can't catch up: ${trouble}.`;
    else unreadable = null;
    return unreadable;
  }

  /** How long it has been since `since`, beyond what an election can take. A single node has no others to be cut off from. */
  const cutOffMs = (since: number | null) =>
    since === null || cluster.view().nodes.length < 2
      ? 0
      : Math.max(0, clock.monotonic() - since - leaderlessMsMax);

  // A node that was cut off hears of the leader before it has what it missed, so it refuses reads until it has caught up.
  let lostSince = leadership.leaderlessSince;
  leadership.onChange(() => {
    if (hasArrived && leadership.leaderlessSince === null && cutOffMs(lostSince) > 0) {
      hasArrived = false;
      void arrive();
    }
    lostSince = leadership.leaderlessSince;
  });

  function unready(): string | null {
    const { leaderlessSince } = leadership;
    const isLost = leaderlessSince !== null && clock.monotonic() - leaderlessSince >= leaderlessMsMax;
    return look() ?? (isLost ? "This node hasn't heard from a leader for a while." : null);
  }

  return {
    async arrived(waitMs) {
      const { promise, resolve } = Promise.withResolvers<void>();
      const cancel = clock.after(waitMs, resolve);
      await Promise.race([arrive(), promise]);
      cancel();
    },
    demandReadable(read) {
      const reason = read?.needsTime && cutOffMs(leadership.leaderlessSince) > 0 ? unready() : look();
      if (reason !== null) throw new Unavailable(`${reason} Use another node, or try again in a moment.`);
    },
    cutOffMs: () => cutOffMs(leadership.leaderlessSince),
    unready,
    close() {
      isClosed = true;
    },
  };
}

const newestOf = (reports: ReadonlyMap<string, { readonly appliedIndex: number }>) =>
  Math.max(0, ...[...reports.values()].map(({ appliedIndex }) => appliedIndex));
