/** Whether a node can use the engines in its settings, and how fast they answer. */
import type { Clock } from "#base/clock.ts";
import { type BlobStore, StorageUnavailable } from "#engines/blobs/port.ts";
import type { SharedBus } from "#engines/bus/port.ts";
import type { ModelHost } from "#engines/language-models/host.ts";
import type { Store } from "#engines/store/port.ts";
import { clockWarnings } from "#engines/store/postgres/primary-watch.ts";
import { serverName } from "#engines/store/postgres/server.ts";
import type { NodeReport } from "#slices/cluster/api.ts";
import type { Config } from "../settings/config.ts";

export type EngineCheck = NodeReport["engines"][number];

export interface CheckedEngines {
  readonly config: Config;
  readonly bus: SharedBus;
  readonly blobs: BlobStore;
  readonly modelHost: ModelHost;
  readonly clock: Clock;
}

/** Well within a heartbeat, so that a slow engine doesn't make the node look dead. */
const answerMsMax = 3_000;
const busProducts = { postgres: "PostgreSQL", nats: "NATS", redis: "Valkey or Redis" } as const;
/** No file has this hash, so asking for it always reaches the storage. */
const missingFile = "0".repeat(64);

/** Every engine but the database, which the heartbeat itself uses. Never rejects. */
export async function checkEngines({
  config,
  bus,
  blobs,
  modelHost,
  clock,
}: CheckedEngines): Promise<EngineCheck[]> {
  const checks: Promise<EngineCheck>[] = [];
  if (blobs.shared !== undefined) {
    const product = config.blobsUrl?.startsWith("s3:") ? "S3" : "Shared folder";
    const storage = { kind: "storage", product, address: blobs.shared.location } as const;
    checks.push(timed(storage, () => blobs.stat(missingFile), clock));
  }
  if (config.tutorUrl !== null) {
    const tutor = { kind: "tutor", product: "Tutoring server", address: hostOf(config.tutorUrl) } as const;
    checks.push(timed(tutor, () => modelHost.files.machine(), clock));
  }
  return [busCheck(config, bus), ...(await Promise.all(checks))];
}

/** The store watches its replicas itself, and names them in its warnings. */
export function checkReplicas({ databaseReplicaUrls }: Config, store: Pick<Store, "status">) {
  const { warnings = [], figures } = store.status();
  const replicas = databaseReplicaUrls.map(serverName).map((address): EngineCheck => {
    const problem = warnings.find((warning) => warning.includes(` ${address} `)) ?? null;
    return { kind: "replica", product: "PostgreSQL", address, latencyMs: null, problem };
  });
  // Clocks are compared across all nodes, which tells whose is wrong.
  const shown = [...replicas.map(({ problem }) => problem), ...clockWarnings(figures.clock_ahead_ms ?? 0)];
  return { replicas, otherWarnings: warnings.filter((warning) => !shown.includes(warning)) };
}

export function busCheck({ busUrl, databaseUrl }: Config, bus: SharedBus): EngineCheck {
  const { kind, problem, roundTripMs } = bus.status();
  const address = hostOf(busUrl ?? databaseUrl ?? "");
  return { kind: "bus", product: busProducts[kind], address, latencyMs: roundTripMs, problem };
}

/** The host and port of an address, which leaves out its credentials. */
export function hostOf(url: string): string {
  return URL.parse(url)?.host || "localhost";
}

async function timed(
  engine: Omit<EngineCheck, "latencyMs" | "problem">,
  ask: () => Promise<unknown>,
  clock: Clock,
): Promise<EngineCheck> {
  const askedAt = clock.monotonic();
  const late = Promise.withResolvers<never>();
  const cancel = clock.after(answerMsMax, () =>
    late.reject(`no answer within ${answerMsMax / 1_000} seconds`),
  );
  try {
    await Promise.race([ask(), late.promise]);
    return { ...engine, latencyMs: clock.monotonic() - askedAt, problem: null };
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    return {
      ...engine,
      latencyMs: null,
      problem: error instanceof StorageUnavailable ? error.problem : message,
    };
  } finally {
    cancel();
  }
}
