/**
 * What the nodes of a cluster report about themselves, for people to see: their progress and free disk space. Collected
 * every few seconds and kept in memory. Nothing else depends on it.
 */
import { z } from "zod";
import type { Clock } from "#base/clock.ts";
import type { Peers } from "#engines/peer/port.ts";
import type { Store } from "#engines/store/port.ts";
import type { Cluster } from "#engines/store/replica/cluster.ts";
import { createWorkLoop, type WorkLoop } from "../run/work-loop.ts";

const reportEveryMs = 2_000;
/** Older reports aren't shown. */
const reportAgeMsMax = 10_000;
const kind = "node.report";

/** A new field needs a default for one release, because older nodes don't send it. */
const NodeReport = z.object({
  appliedIndex: z.number(),
  diskFreeBytes: z.number().nullable(),
  diskBytes: z.number().nullable(),
  lastSnapshotAt: z.number().nullable(),
  rebuilding: z.string().nullable(),
  readOnlyBecause: z.string().nullable(),
  /** The time on its clock when it responded. */
  now: z.number(),
  /** How long its followers have been behind, by their ids. Only the leader knows this. */
  behindMs: z.record(z.string(), z.number()),
  certificateExpiresAt: z.number().nullable(),
});
type Said = z.output<typeof NodeReport>;

/** A node's report, and how far it was behind then. */
export interface NodeReport extends Said {
  readonly lagEntries: number;
  /** How far its clock is ahead of this node's, within `marginMs`. Null if unknown. */
  readonly clock: { readonly aheadMs: number; readonly marginMs: number } | null;
}

/** The free and total space of the data folder's disk. */
export type DiskSpace = () => Promise<{ readonly freeBytes: number; readonly bytes: number }>;

export interface NodeReportsOptions {
  readonly cluster: Cluster;
  readonly store: Pick<Store, "status">;
  /** Null for a single node. */
  readonly peers: Peers | null;
  readonly diskSpace: DiskSpace | null;
  readonly certificateExpiresAt: () => number | null;
  readonly clock: Clock;
}

export interface NodeReports {
  /** The last report of each node, by id, including this one. */
  all(): ReadonlyMap<string, NodeReport>;
  start(): void;
  settle(): Promise<void>;
  close(): Promise<void>;
}

/** Answers other nodes from now on. Asks them once started. */
export function createNodeReports(options: NodeReportsOptions): NodeReports {
  const { cluster, store, peers, diskSpace, clock } = options;
  const known = new Map<string, { readonly report: NodeReport; readonly at: number }>();

  async function ownReport(): Promise<Said> {
    const disk = (await diskSpace?.()) ?? null;
    const { appliedIndex, lastSnapshot, rebuilding, nodes } = cluster.view();
    const behind = nodes.flatMap(({ id, behindMs }) => (behindMs === null ? [] : [[id, behindMs] as const]));
    return {
      appliedIndex,
      diskFreeBytes: disk?.freeBytes ?? null,
      diskBytes: disk?.bytes ?? null,
      lastSnapshotAt: lastSnapshot?.at ?? null,
      rebuilding,
      readOnlyBecause: store.status().readOnlyBecause,
      now: clock.now(),
      behindMs: Object.fromEntries(behind),
      certificateExpiresAt: options.certificateExpiresAt(),
    };
  }

  async function ask(id: string): Promise<void> {
    const { selfId, commitIndex } = cluster.view();
    if (id !== selfId && peers === null) return;
    const askedAt = clock.monotonic();
    const answer =
      id === selfId || peers === null
        ? await ownReport()
        : NodeReport.parse(await peers.ask(id, kind, null, { timeoutMs: reportEveryMs }));
    const lagEntries = Math.max(0, commitIndex - answer.appliedIndex);
    const at = clock.monotonic();
    // It responded some time between the question and now.
    const marginMs = id === selfId ? 0 : (at - askedAt) / 2;
    const aheadMs = id === selfId ? 0 : (answer.now ?? 0) - (clock.now() - marginMs);
    known.set(id, {
      report: { ...answer, lagEntries, clock: { aheadMs, marginMs } },
      at,
    });
  }

  peers?.answer(kind, ownReport);
  const loop: WorkLoop = createWorkLoop({
    clock,
    async step() {
      const ids = cluster.view().nodes.map(({ id }) => id);
      // Nodes that don't respond are recognized by their missing report.
      await Promise.allSettled(ids.map(ask));
      for (const id of known.keys()) if (!ids.includes(id)) known.delete(id);
      return reportEveryMs;
    },
    failed: () => {},
  });

  return {
    all() {
      const since = clock.monotonic() - reportAgeMsMax;
      return new Map(
        [...known].filter(([, { at }]) => at >= since).map(([id, { report }]) => [id, report] as const),
      );
    },
    start: () => loop.start(),
    settle: () => loop.settle(),
    close: () => loop.close(),
  };
}
