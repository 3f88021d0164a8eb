/**
 * The store on PostgreSQL, for schools that have outgrown one machine. Commands run in parallel in serializable
 * transactions and run again if they conflict. Each read sees one snapshot. Nodes have no state.
 */

import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import type { Clock } from "#base/clock.ts";
import { Unavailable } from "#engines/errors.ts";
import type { Answer, Database, ReadOptions, Store, WriteTransaction } from "../port.ts";
import { listenForChanges } from "./changed-rows.ts";
import { valueTypes } from "./dialect.ts";
import { isConflict, isConnectionLoss, toStoreError } from "./failures.ts";
import { migrate } from "./migrate.ts";
import { findOrigin, objectIds } from "./origin.ts";
import { runCommand, runRead } from "./transactions.ts";

export interface PostgresStoreOptions {
  /** `postgres://user:password@host:port/database`, with parameters such as `sslmode`. */
  readonly url: string;
  readonly clock: Clock;
  readonly log: { error(fields: object, message: string): void };
  /** Maximum number of connections for commands. Default 8. */
  readonly writersMax?: number;
  /** Maximum number of connections for reads. Default 16. */
  readonly readersMax?: number;
  /** Maximum number of commands that run or wait, and the same for reads. More are refused. Default 4096. */
  readonly queueMax?: number;
  /** The database stops a statement after this time. No limit if absent. */
  readonly statementMsMax?: number;
}

/** A command that has conflicted this often is refused as unavailable. */
export const commandAttemptsMax = 12;
const backoffMsMax = 250;
const connectMsMax = 10_000;
const atLeastWaitMsMax = 2_000;
const atLeastPollMs = 25;
/** How often to check what other nodes have committed. */
export const pollMs = 500;
const unknownHistory = "00000000";
/** No permission, not at this `wal_level` (Amazon Aurora), not supported, no such function. */
const withheldPattern = /^(42501|55000|0A000|42883)$/;
/** PostgreSQL starts a new timeline at each recovery. */
const timeline =
  "(select system_identifier || '/' || timeline_id from pg_control_system(), pg_control_checkpoint())";
/** For providers that hide the timeline. A restart changes this too, which only makes clients read again. */
const serverStart = "extract(epoch from pg_postmaster_start_time())";

/** Connects to the database and checks that it answers. Call `migrate` before anything else. */
export async function openPostgresStore(options: PostgresStoreOptions): Promise<Store> {
  const { clock, log, queueMax = 4_096 } = options;
  // A broken idle connection is replaced when it is next needed.
  const onIdleError = (error: unknown): void => {
    if (closing === null) log.error({ err: error }, "an idle connection to the database was interrupted");
  };
  const writers = openPool(options, options.writersMax ?? 8, onIdleError);
  const readers = openPool(options, options.readersMax ?? 16, onIdleError);
  const listeners = new Set<(position: number) => void>();
  const stopsOfListeners: (() => void)[] = [];
  const underWay = new Set<Promise<unknown>>();
  const counts = { writes: 0, reads: 0, retries: 0 };
  let position = 0;
  let history = unknownHistory;
  let server = timeline;
  let origin: Store["origin"] = null;
  let readOnlyBecause: string | null = null;
  let closing: Promise<void> | null = null;
  let cancelPoll = (): void => {};

  function committed(seen: number): void {
    position = Math.max(position, seen);
    for (const listener of listeners) {
      try {
        listener(position);
      } catch (error) {
        log.error({ err: error }, "a listener to commits failed");
      }
    }
  }

  /** Counts the call toward its limit, and makes `close` wait for it. */
  async function counted<T>(kind: "writes" | "reads", run: () => Promise<T>): Promise<T> {
    if (closing !== null) throw new Unavailable("The store is closing.");
    if (counts[kind] >= queueMax) throw new Unavailable("Too many requests are waiting for the database.");
    counts[kind] += 1;
    const running = run().catch((error: unknown) => {
      throw toStoreError(error);
    });
    underWay.add(running);
    try {
      return await running;
    } finally {
      underWay.delete(running);
      counts[kind] -= 1;
    }
  }

  async function write<T>(work: (tx: WriteTransaction) => Promise<T>): Promise<Answer<T>> {
    try {
      const outcome = await counted("writes", async () => {
        for (let attempt = 1; ; attempt++) {
          try {
            return await withClient(writers, (client) => runCommand(client, work));
          } catch (error) {
            if (!isConflict(error)) throw error;
            if (attempt === commandAttemptsMax) {
              throw new Unavailable("Too many people are changing the same data at the same time.", {
                cause: error,
              });
            }
          }
          counts.retries += 1;
          await sleep(Math.random() * Math.min(backoffMsMax, 2 ** attempt * 4));
        }
      });
      readOnlyBecause = null;
      committed(outcome.lastPosition ?? 0);
      return { value: outcome.value, position };
    } catch (error) {
      if (error instanceof Unavailable && error.cause instanceof pg.DatabaseError) {
        if (/^(53100|25006)$/.test(error.cause.code ?? "")) readOnlyBecause = error.message;
      }
      throw error;
    }
  }

  function read<T>(
    work: (database: Database) => Promise<T>,
    { atLeast = 0 }: ReadOptions = {},
  ): Promise<Answer<T>> {
    return counted("reads", async () => {
      const until = performance.now() + atLeastWaitMsMax;
      for (;;) {
        const answer = await withClient(readers, (client) => runRead(client, work, atLeast));
        if (answer !== null) {
          position = Math.max(position, answer.position);
          return answer;
        }
        if (performance.now() > until)
          throw new Unavailable("This node hasn't caught up with what you've already seen.");
        await sleep(atLeastPollMs);
      }
    });
  }

  /** A copy is a different database, or the same one on another server. */
  async function lookUpHistory(): Promise<void> {
    const query = `select md5(concat_ws('/', ${server}, ${objectIds})) as history`;
    try {
      const { rows } = await withClient(readers, (client) => client.query<{ history: string }>(query));
      history = rows[0]?.history ?? unknownHistory;
    } catch (error) {
      const isWithheld = error instanceof pg.DatabaseError && withheldPattern.test(error.code ?? "");
      if (!isWithheld || server === serverStart) throw error;
      server = serverStart;
      await lookUpHistory();
    }
  }

  async function identify(): Promise<void> {
    await lookUpHistory();
    origin = (await withClient(readers, (client) => findOrigin(client, clock.now()))).origin;
  }

  /** Other nodes commit too. We learn about that by polling the position. */
  function poll(): void {
    cancelPoll = clock.after(pollMs, () => void look());
  }

  async function look(): Promise<void> {
    const known = position;
    try {
      await read(async () => {});
      if (position > known) committed(position);
      await counted("reads", lookUpHistory);
    } catch (error) {
      // Closing the store also ends a poll in progress.
      if (closing === null) log.error({ err: error }, "couldn't read the database's position");
    }
    if (closing === null) poll();
  }

  const store: Store = {
    engine: "postgres",
    cluster: null,
    get origin() {
      return origin;
    },
    get history() {
      return history;
    },
    write,
    read,
    async migrate(migrations) {
      await withClient(writers, (client) => migrate({ client, migrations, clock }));
      await identify();
      await read(async () => {});
      cancelPoll();
      poll();
    },
    onCommit(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    onChange(listener) {
      const stop = listenForChanges({ connection: readers.options, clock, listener, onError: onIdleError });
      stopsOfListeners.push(stop);
      return stop;
    },
    // PostgreSQL frees and rewrites its files by its own rules (VACUUM, the write-ahead log, backups).
    leaveNoTraceOf() {},
    async snapshotTo() {
      throw new Error(
        "PostgreSQL has its own tools for backups. Use pg_dump, or continuous archiving to restore " +
          "to any moment, and copy the files too.",
      );
    },
    status: () => ({
      engine: "postgres",
      position,
      queued: writers.waitingCount,
      readOnlyBecause,
      figures: {
        writers_open: writers.totalCount,
        readers_open: readers.totalCount,
        reads_queued: readers.waitingCount,
        conflicts_total: counts.retries,
      },
    }),
    close() {
      closing ??= (async () => {
        cancelPoll();
        for (const stop of stopsOfListeners) stop();
        await Promise.allSettled(underWay);
        await Promise.all([writers.end(), readers.end()]);
      })();
      return closing;
    },
  };
  try {
    await identify();
  } catch (error) {
    await store.close();
    throw new Error("Can't open the PostgreSQL database in LYCEUM_DATABASE_URL.", { cause: error });
  }
  return store;
}

function openPool(
  { url, statementMsMax }: PostgresStoreOptions,
  max: number,
  onIdleError: (error: Error) => void,
): pg.Pool {
  const pool = new pg.Pool({
    connectionString: url,
    application_name: "lyceum",
    max,
    connectionTimeoutMillis: connectMsMax,
    keepAlive: true,
    types: valueTypes,
    ...(statementMsMax === undefined ? {} : { statement_timeout: statementMsMax }),
  });
  // Without a listener, the error would end the process.
  pool.on("error", onIdleError);
  return pool;
}

/** Lends a connection. It is closed if it is broken or its transaction may still be open. */
async function withClient<T>(pool: pg.Pool, use: (client: pg.PoolClient) => Promise<T>): Promise<T> {
  const client = await pool.connect();
  let broken = false;
  const onError = (): void => {
    broken = true;
  };
  client.on("error", onError);
  try {
    return await use(client);
  } catch (error) {
    broken ||= isConnectionLoss(error) || (error instanceof Unavailable && isConnectionLoss(error.cause));
    throw error;
  } finally {
    client.off("error", onError);
    client.release(broken);
  }
}
