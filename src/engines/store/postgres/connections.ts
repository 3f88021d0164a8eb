/**
 * Connections to PostgreSQL. They need no state from one transaction to the next (no SET, LISTEN or session locks), so
 * a pooler in transaction mode can be in between.
 */

import { readFileSync } from "node:fs";
import pg from "pg";
import { background, currentCaller } from "#engines/caller.ts";
import { createLimiter } from "#engines/limiter.ts";
import { valueTypes } from "./dialect.ts";
import { failureToBegin, isConflict, isConnectionLoss } from "./failures.ts";

/** The name of our connections in `pg_stat_activity`. */
export const applicationName = "Lyceum";

/** A connection is then replaced, so that its prepared statements are those that are in use now. */
const transactionsPerConnectionMax = 10_000;

export interface PoolOptions {
  readonly url: string;
  readonly max: number;
  /** How long to wait for a connection, new or from the pool. */
  readonly connectMsMax: number;
  /** How long to wait for an answer. A server that has lost power closes no connection. No limit if absent. */
  readonly answerMsMax?: number;
  /** An idle connection broke. It is replaced when it is next needed. */
  readonly onIdleError: (error: Error) => void;
}

/** `url` with the current content of its `password_file` as the password. Call this for every new connection. */
export function withCurrentPassword(url: string): string {
  const address = URL.parse(url);
  const file = address?.searchParams.get("password_file");
  if (address == null || file == null) return url;
  try {
    address.searchParams.set("password", readFileSync(file, "utf8").replace(/\r?\n$/, ""));
  } catch {
    // The file may be in the middle of being replaced. The server then refuses this connection, which is reported.
  }
  return address.href;
}

export function openPool({ url, max, connectMsMax, answerMsMax, onIdleError }: PoolOptions): pg.Pool {
  const pool = new pg.Pool({
    Client: class extends pg.Client {
      constructor(config?: pg.ClientConfig) {
        super({ ...config, connectionString: withCurrentPassword(url) });
        // The pool stops listening a moment before `withClient` starts to. An error in between must not end the process.
        // The next query reports it.
        this.on("error", () => {});
      }
    },
    application_name: applicationName,
    max,
    maxUses: transactionsPerConnectionMax,
    connectionTimeoutMillis: connectMsMax,
    query_timeout: answerMsMax,
    keepAlive: true,
    // Statements are sent without waiting for the answers to earlier ones.
    pipeline: true,
    types: valueTypes,
  });
  // Without a listener, the error would end the process.
  pool.on("error", (error) => {
    // The pool attaches the whole client, with its settings and keys, and the log would print it.
    Reflect.deleteProperty(error, "client");
    onIdleError(error);
  });
  return pool;
}

/** Lends a connection. It is closed afterwards if it is broken or leads to the wrong server. */
export async function withClient<T>(pool: pg.Pool, use: (client: pg.PoolClient) => Promise<T>): Promise<T> {
  const client = await pool.connect().catch((error: unknown) => {
    throw failureToBegin(error);
  });
  let isBroken = false;
  const onError = (): void => {
    isBroken = true;
  };
  client.on("error", onError);
  try {
    return await use(client);
  } catch (error) {
    // A conflict at COMMIT is reported before the client knows that the transaction has ended.
    isBroken ||= isConnectionLoss(error) || (!isConflict(error) && client.getTransactionStatus() !== "I");
    throw error;
  } finally {
    client.off("error", onError);
    client.release(isBroken);
  }
}

/** Holds back what `client` sends until the running code waits, so that it all takes one packet. */
export function sendTogether(client: pg.PoolClient): void {
  if (!(client instanceof pg.Client)) return;
  const { stream } = client.connection;
  stream.cork();
  process.nextTick(() => stream.uncork());
}

/** Sends several statements in one message and returns their results in order. Without BEGIN, they are one transaction. */
export async function queryEach(
  client: pg.ClientBase,
  text: string,
  answerMsMax?: number,
): Promise<readonly pg.QueryResult[]> {
  const query = { text, query_timeout: answerMsMax };
  return [await client.query(query)].flat();
}

/**
 * Like `withClient`, but callers take turns, and each gets half of the pool at most. Lyceum's own work doesn't wait for a turn,
 * because leases depend on it.
 */
export function sharedByCallers(
  pool: pg.Pool,
  waiting: { readonly waitingMax: number; readonly waitMsMax: number },
) {
  const { max } = pool.options;
  const busy = "Too many requests are waiting for the database.";
  const turns = createLimiter({ ...waiting, atOnceMax: max, ownMax: Math.ceil(max / 2), busy });
  return <T>(work: (client: pg.PoolClient) => Promise<T>): Promise<T> => {
    const use = () => withClient(pool, work);
    return currentCaller() === background ? use() : turns.take(currentCaller(), use);
  };
}
