/** A node's heartbeat: every few seconds, it saves how it is doing, for the cluster page and `lyceum doctor`. */

import { LRUCache } from "lru-cache";
import { everyNode, nodeOf } from "#engines/bus/port.ts";
import { Unavailable } from "#engines/errors.ts";
import type { Store } from "#engines/store/port.ts";
import { databaseNow } from "#engines/store/postgres/clock.ts";
import type { DiskSpace } from "#kernel/cluster/node-reports.ts";
import type { Log } from "#kernel/declare/log.ts";
import { createWorkLoop } from "#kernel/run/work-loop.ts";
import {
  heartbeatEveryMs,
  type NodeReport,
  removeNodeRow,
  saveHeartbeat,
  silentAfterMs,
  trimHeartbeats,
} from "#slices/cluster/api.ts";
import { buildVersion } from "../version.ts";
import { type CheckedEngines, checkEngines, checkReplicas, hostOf } from "./engine-checks.ts";

const heartbeats = everyNode("heartbeats");
const nodesMax = 1_000;

export interface HeartbeatOptions extends CheckedEngines {
  readonly name: string;
  readonly store: Store;
  readonly log: Log;
  readonly diskSpace: DiskSpace;
  /** Returns the parts of the report that the heartbeat can't find out itself. */
  readonly state: () => Pick<
    NodeReport,
    "isStopping" | "hasIndex" | "sockets" | "memoryBytes" | "masterKeyIds"
  >;
}

export interface Heartbeat {
  /** Reports now, because something has changed. */
  wake(): void;
  /** Takes the node off the list. */
  close(): Promise<void>;
}

export function startHeartbeat(options: HeartbeatOptions): Heartbeat {
  const { name, config, store, bus, clock, log } = options;
  const startedAt = clock.now();
  const heardAt = new LRUCache<string, number>({ max: nodesMax });
  let connectedAt = clock.monotonic();
  let hasTrimmed = false;
  const stops = [
    bus.listen(heartbeats, (_message, from) => heardAt.set(nodeOf(from), clock.monotonic())),
    bus.onReconnect(() => {
      connectedAt = clock.monotonic();
    }),
  ];

  function heardNodes(): string[] | null {
    const now = clock.monotonic();
    if (bus.status().problem !== null || now - connectedAt < silentAfterMs) return null;
    // A node counts as heard for twice as long as a crashed node counts as running. Otherwise a crash would look like a bus failure.
    return [...heardAt].flatMap(([node, at]) => (now - at < 2 * silentAfterMs ? [node] : []));
  }

  async function report(): Promise<NodeReport> {
    const others = await checkEngines(options);
    const { value: timing } = await store.read(async (database) => {
      const askedAt = clock.monotonic();
      const theirs = await databaseNow(database);
      const latencyMs = clock.monotonic() - askedAt;
      return { latencyMs, aheadMs: clock.now() - latencyMs / 2 - theirs };
    });
    const { latencyMs, aheadMs } = timing;
    const address = hostOf(config.databaseUrl ?? "");
    const { replicas, otherWarnings } = checkReplicas(config, store);
    return {
      ...options.state(),
      roles: [...config.roles],
      version: buildVersion(),
      startedAt,
      busNode: bus.node,
      clock: { aheadMs, marginMs: latencyMs / 2 },
      hears: heardNodes(),
      diskFreeBytes: (await options.diskSpace()).freeBytes,
      engines: [
        { kind: "database", product: "PostgreSQL", address, latencyMs, problem: null },
        ...replicas,
        ...others,
      ],
      warnings: otherWarnings,
    };
  }

  async function save(): Promise<void> {
    const said = await report();
    await store.write(({ database }) => saveHeartbeat(database, name, said));
    // The list only grows when a node starts, so that is when it's trimmed.
    if (!hasTrimmed) await store.write(({ database }) => trimHeartbeats(database));
    hasTrimmed = true;
  }

  const loop = createWorkLoop({
    clock,
    async step() {
      bus.send(`${bus.node}/heartbeat`, heartbeats, null);
      await save().catch(unlessDown);
      return heartbeatEveryMs;
    },
    failed: (err) => log("error", "this node's heartbeat failed", { err }),
  });
  loop.start();
  return {
    wake: loop.wake,
    async close() {
      for (const stop of stops) stop();
      await loop.close();
      await store.write(({ database }) => removeNodeRow(database, name)).catch(unlessDown);
    },
  };
}

/** Ignores an outage of the store. The store logs it itself, and heartbeats must resume as soon as it's back. */
function unlessDown(error: unknown): void {
  if (!(error instanceof Unavailable)) throw error;
}
