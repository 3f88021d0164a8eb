/** Chooses how a node's messages reach the others. */
import type { Clock } from "#base/clock.ts";
import type { Random } from "#base/random.ts";
import { type BrokerBusOptions, openBrokerBus } from "#engines/bus/broker.ts";
import { createMemoryBus } from "#engines/bus/memory.ts";
import { createPeerBus } from "#engines/bus/peers.ts";
import { type Bus, BusCredentialsRefused, type SharedBus } from "#engines/bus/port.ts";
import type { Peers } from "#engines/peer/port.ts";
import type { Cluster } from "#engines/store/replica/cluster.ts";
import { createAttemptLimiter } from "#kernel/access/limiter.ts";
import { shareAttempts } from "#kernel/access/shared-limiter.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { AttemptLimiter } from "#kernel/declare/services.ts";
import { type Config, ConfigError } from "./settings/config.ts";

export interface SharedBusOptions {
  readonly config: Pick<Config, "databaseUrl" | "busUrl">;
  readonly masterKey: Uint8Array;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
}

/** The bus of nodes on PostgreSQL. Null for others. Throws `ConfigError` if its server refuses the credentials. */
export async function openSharedBus(options: SharedBusOptions): Promise<SharedBus | null> {
  const { config, masterKey, clock, random, log } = options;
  const { databaseUrl, busUrl } = config;
  if (databaseUrl === null) return null;
  const onError = (err: unknown) => log("error", "messages between nodes were interrupted", { err });
  const bus = await connect(busUrl ?? databaseUrl, { secret: masterKey, clock, random, onError }).catch(
    explainRefusal,
  );
  bus.onReconnect(() => log("info", "messages between nodes get through again"));
  return bus;
}

/** The bus of a single node, or of a cluster that has its own connections. */
export function openOwnBus(cluster: Cluster | null, peers: Peers | null): Bus {
  if (cluster === null || peers === null) return createMemoryBus();
  return createPeerBus(cluster.view().selfId, peers, () => cluster.view().nodes.map(({ id }) => id));
}

/**
 * Opens the limiter for attempts to guess a secret, such as a password. Only nodes on PostgreSQL share its counts, because in a
 * Raft cluster the leader runs every command.
 */
export function openLimiter({ databaseUrl }: Config, bus: Bus, clock: Clock): AttemptLimiter {
  return databaseUrl === null ? createAttemptLimiter() : shareAttempts(createAttemptLimiter(), bus, clock);
}

async function connect(url: string, options: Omit<BrokerBusOptions, "broker">): Promise<SharedBus> {
  if (url.startsWith("postgres"))
    return (await import("#engines/bus/postgres.ts")).openPostgresBus({ ...options, url });
  const broker = url.startsWith("redis")
    ? (await import("#engines/bus/redis.ts")).redisBroker(url)
    : (await import("#engines/bus/nats.ts")).natsBroker(url);
  return openBrokerBus({ ...options, broker });
}

function explainRefusal(error: unknown): never {
  if (!(error instanceof BusCredentialsRefused)) throw error;
  throw new ConfigError(
    `The server at LYCEUM_BUS_URL refused this node (${error.message}). Check the user, password or token in the address.`,
  );
}
