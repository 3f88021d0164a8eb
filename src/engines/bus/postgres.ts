/**
 * The bus of nodes that share a PostgreSQL database. Each node listens on its own channel, and on one for
 * broadcasts. A notification holds less than 8,000 bytes, so messages travel in chunks. Those of one transaction arrive
 * together and in order.
 */
import pg from "pg";
import type { Clock } from "#base/clock.ts";
import type { Random } from "#base/random.ts";
import { applicationName, withCurrentPassword } from "../store/postgres/connections.ts";
import { createMemoryBus, type Envelope } from "./memory.ts";
import { allNodes, type BusStatus, type SharedBus } from "./port.ts";

const broadcastChannel = "lyceum_bus_all";
const chunkBytesMax = 7_900;
/** If the database is this far behind, messages are dropped. */
const waitingMax = 10_000;
const retryMs = 250;
const queryMsMax = 10_000;
const probePayload = "probe";
const probeMsMax = 3_000;
const behindPooler =
  "notifications don't arrive, as behind a pooler in transaction mode. Set LYCEUM_BUS_URL to NATS, Valkey or a direct postgres:// address";

export interface PostgresBusOptions {
  readonly url: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly onError: (error: unknown) => void;
}

/** Resolves after the first attempt to connect. Reconnects whenever the connection breaks. */
export async function openPostgresBus({
  url,
  clock,
  random,
  onError,
}: PostgresBusOptions): Promise<SharedBus> {
  const node = `lyceum_bus_${Buffer.from(random.bytes(8)).toString("hex")}`;
  let client: pg.Client | null = null;
  let waiting: { readonly other: string; readonly envelope: Envelope }[] = [];
  let sending: Promise<void> | null = null;
  let chunks: string[] = [];
  let failures = 0;
  let cancel = () => {};
  let status: BusStatus = { kind: "postgres", problem: "not connected yet", roundTripMs: null };
  /** Whether the current connection gets the notifications of others. Null until that is known. */
  let isHearing: boolean | null = null;
  const reconnectListeners = new Set<() => void>();

  const bus = createMemoryBus(node, (other, envelope) => {
    if (client === null || waiting.length >= waitingMax) return;
    waiting.push({ other: other === allNodes ? broadcastChannel : other, envelope });
    sending ??= sendWaiting(client);
  });

  async function sendWaiting(through: pg.Client): Promise<void> {
    do {
      const notifications = [...Map.groupBy(waiting, ({ other }) => other)].flatMap(([channel, messages]) =>
        toChunks(messages.map(({ envelope }) => envelope)).map((payload) => ({ channel, payload })),
      );
      waiting = [];
      await through
        .query(
          "select pg_notify(channel, payload) from unnest($1::text[], $2::text[]) as n(channel, payload)",
          [notifications.map(({ channel }) => channel), notifications.map(({ payload }) => payload)],
        )
        .catch((error: unknown) => failed(through, error));
    } while (waiting.length > 0);
    sending = null;
  }

  function receive({ payload = "" }: pg.Notification): void {
    if (payload === probePayload) {
      isHearing = true;
      return;
    }
    const space = payload.indexOf(" ");
    chunks.push(payload.slice(space + 1));
    if (payload.slice(0, space) !== "0") return;
    const json = chunks.join("");
    chunks = [];
    try {
      for (const envelope of JSON.parse(json) as Envelope[]) bus.receive(envelope);
    } catch (error) {
      // The payload may be invalid, because any user of the database can send notifications.
      onError(error);
    }
  }

  function failed(broken: pg.Client, error: unknown): void {
    if (client !== broken) return;
    client = null;
    status = {
      ...status,
      problem: error instanceof Error ? error.message : String(error),
      roundTripMs: null,
    };
    void broken.end();
    cancel();
    cancel = clock.after(Math.min(queryMsMax, retryMs * 2 ** failures++), () => void connect());
    onError(error);
  }

  /** Sends LISTEN, and repeats it as a heartbeat, because a connection that only listens would never find out that its server is gone. */
  async function listen(on: pg.Client): Promise<void> {
    await sending;
    const askedAt = clock.monotonic();
    await on.query(`listen ${node}; listen ${broadcastChannel}`);
    if (client !== on) return;
    if (isHearing !== true) void probe(on);
    status = { ...status, problem: null, roundTripMs: clock.monotonic() - askedAt };
    if (failures > 0) for (const listener of reconnectListeners) listener();
    failures = 0;
    cancel = clock.after(queryMsMax, () => void listen(on).catch((error: unknown) => failed(on, error)));
  }

  /**
   * Tests whether notifications reach `listener`. The test is sent from a second connection, because a connection pooler can
   * deliver a client's own notifications but no others.
   */
  async function probe(listener: pg.Client): Promise<void> {
    const sender = newClient().on("error", () => {});
    try {
      await sender.connect();
      await sender.query("select pg_notify($1, $2)", [node, probePayload]);
      clock.after(probeMsMax, () => {
        if (client === listener) isHearing ??= false;
      });
    } catch {
      // The next heartbeat tries again.
    } finally {
      await sender.end();
    }
  }

  function newClient(): pg.Client {
    return new pg.Client({
      connectionString: withCurrentPassword(url),
      application_name: applicationName,
      connectionTimeoutMillis: queryMsMax,
      query_timeout: queryMsMax,
    });
  }

  async function connect(): Promise<void> {
    const opened = newClient();
    isHearing = null;
    client = opened;
    chunks = [];
    opened.on("error", (error) => failed(opened, error));
    opened.on("notification", receive);
    await opened
      .connect()
      .then(() => listen(opened))
      .catch((error: unknown) => failed(opened, error));
  }

  await connect();
  return {
    ...bus,
    status: () =>
      isHearing === false && client !== null
        ? { ...status, problem: behindPooler, roundTripMs: null }
        : status,
    onReconnect(listener) {
      reconnectListeners.add(listener);
      return () => void reconnectListeners.delete(listener);
    },
    async close() {
      await sending;
      const last = client;
      client = null;
      cancel();
      await Promise.all([bus.close(), last?.end()]);
    },
  };
}

/** Each chunk begins with the number of those that follow. That also keeps PostgreSQL from merging equal ones. */
function toChunks(envelopes: readonly Envelope[]): string[] {
  // In ASCII, so that a character is a byte and can't be cut in half.
  const json = JSON.stringify(envelopes).replaceAll(
    /[\u0080-\uffff]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
  const count = Math.ceil(json.length / chunkBytesMax);
  return Array.from(
    { length: count },
    (_, index) => `${count - 1 - index} ${json.slice(index * chunkBytesMax, (index + 1) * chunkBytesMax)}`,
  );
}
