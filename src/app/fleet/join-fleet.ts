/**
 * What a node on PostgreSQL does to work with the others: it copies a search index, sends heartbeats, and reports when sessions
 * were used.
 */

import { hostname } from "node:os";
import { minuteMs } from "#base/time-units.ts";
import { everyNode } from "#engines/bus/port.ts";
import { hasIndexFile, removeUnfinishedCopies } from "#engines/text-index/snapshot.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { createWorkLoop } from "#kernel/run/work-loop.ts";
import { fleetStateOf, knownNodes } from "#slices/cluster/api.ts";
import { unlessUnavailable } from "../cluster/figures.ts";
import type { Load } from "../load.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { needsOfRoles } from "../settings/roles.ts";
import { type Heartbeat, type HeartbeatOptions, startHeartbeat } from "./heartbeat.ts";
import { copyIndex, serveIndexCopies } from "./index-copy.ts";

/** If this many nodes can't send their index, building it is faster than asking more. */
const indexSourcesMax = 3;
const sessionUses = everyNode("session-uses");

export interface FleetOptions
  extends Pick<HeartbeatOptions, "config" | "bus" | "clock" | "log" | "diskSpace"> {
  readonly kernel: Kernel;
}

/** What the node knows once it listens. */
export interface Listening {
  /** Null without an HTTP port. */
  readonly port: number | null;
  readonly load: () => Load;
}

export interface FleetMember {
  start(listening: Listening): void;
  /** Shows admins that the node is about to stop. */
  drain(): void;
  /** For the metrics page. */
  figures(): Promise<Readonly<Record<string, number>>>;
  close(): Promise<void>;
}

/** Resolves when the node has a copy of the index, or knows that it has to build one. Call it before the index is used. */
export async function joinFleet(options: FleetOptions): Promise<FleetMember> {
  const { config, kernel, bus } = options;
  const { store, services } = kernel;
  const needs = needsOfRoles(config.roles);
  const index = { ...options, folder: dataPathsOf(config).textIndex };
  await removeUnfinishedCopies(index.folder);
  if (needs.searchAndModels && !hasIndexFile(index.folder) && bus.status().problem === null)
    await copyIndex(await indexSources(kernel), index);

  const stops: (() => Promise<void> | void)[] = [];
  let heartbeat: Heartbeat | null = null;
  let isStopping = false;
  return {
    start({ port, load }) {
      heartbeat = startHeartbeat({
        ...options,
        // Several nodes can share a machine.
        name: config.nodeName ?? `${hostname()}:${port ?? process.pid}`,
        store,
        blobs: services.blobs,
        modelHost: services.languageModels.host,
        state() {
          const { sockets, memoryBytes } = load();
          const hasIndex = services.textIndex.knownPosition >= 0;
          return { sockets, memoryBytes, isStopping, hasIndex, masterKeyIds: [...services.masterKeyIds()] };
        },
      });
      stops.push(heartbeat.close, needs.background ? receiveSessionUses(options) : sendSessionUses(options));
      if (needs.searchAndModels) stops.push(serveIndexCopies(index));
      // New nodes shouldn't have to wait for the next heartbeat to learn of the index.
      void services.textIndex.reaches(0, minuteMs).then(heartbeat.wake);
    },
    drain() {
      isStopping = true;
      heartbeat?.wake();
    },
    async figures() {
      const nodes = (await unlessUnavailable(store.read(knownNodes)))?.value;
      return {
        bus_connected: Number(bus.status().problem === null),
        ...(nodes && {
          fleet_nodes: nodes.filter(({ isSilent }) => !isSilent).length,
          fleet_problems: fleetStateOf(nodes).problems.length,
        }),
      };
    },
    async close() {
      await Promise.all(stops.map((stop) => stop()));
    },
  };
}

/**
 * The nodes to copy the search index from, oldest first, because the oldest has the most vectors. They're listed in this
 * database, so none belongs to a restored copy of the school.
 */
async function indexSources({ store }: Kernel): Promise<string[]> {
  const { value: nodes } = await store.read(knownNodes);
  return nodes
    .filter(({ hasIndex, isSilent, isStopping }) => hasIndex && !isSilent && !isStopping)
    .sort((one, other) => one.startedAt - other.startedAt)
    .slice(0, indexSourcesMax)
    .map(({ busNode }) => busNode);
}

/** Workers save when each session was last used, but only the nodes that answer requests know it. */
function sendSessionUses({ kernel, bus, clock, log }: FleetOptions): () => Promise<void> {
  const loop = createWorkLoop({
    clock,
    async step() {
      const { used, more } = await kernel.services.lastUse.collect();
      if (used.size > 0) bus.send(`${bus.node}/session-uses`, sessionUses, [...used]);
      return more ? 0 : minuteMs;
    },
    failed: (err) => log("error", "the use of sessions couldn't be reported", { err }),
  });
  loop.start();
  return () => loop.settle().then(loop.close);
}

function receiveSessionUses({ kernel, bus }: FleetOptions): () => void {
  return bus.listen(sessionUses, (uses) => {
    for (const [sessionId, at] of uses as [string, number][]) kernel.services.lastUse.note(sessionId, at);
  });
}
