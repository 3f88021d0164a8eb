/** Chooses how a node's messages reach the others. */
import type { Clock } from "#base/clock.ts";
import type { Random } from "#base/random.ts";
import { createMemoryBus } from "#engines/bus/memory.ts";
import { createPeerBus } from "#engines/bus/peers.ts";
import type { Bus } from "#engines/bus/port.ts";
import type { Peers } from "#engines/peer/port.ts";
import type { Cluster } from "#engines/store/replica/cluster.ts";
import type { Log } from "#kernel/declare/log.ts";

export interface BusOptions {
  readonly databaseUrl: string | null;
  readonly cluster: Cluster | null;
  readonly peers: Peers | null;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
}

export async function openBus({ databaseUrl, cluster, peers, clock, random, log }: BusOptions): Promise<Bus> {
  if (databaseUrl !== null) {
    const { openPostgresBus } = await import("#engines/bus/postgres.ts");
    const onError = (err: unknown) => log("error", "messages between nodes were interrupted", { err });
    return openPostgresBus({ url: databaseUrl, clock, random, onError });
  }
  if (cluster === null || peers === null) return createMemoryBus();
  const isMember = (nodeId: string) => cluster.view().nodes.some(({ id }) => id === nodeId);
  return createPeerBus(cluster.view().selfId, peers, isMember);
}
