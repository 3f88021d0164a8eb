/** A node that stalls inside a commit on PostgreSQL, for tests of takeovers. */
import { setTimeout as sleep } from "node:timers/promises";
import { sql } from "kysely";
import { type Store, tablesOf } from "../port.ts";

/** Runs `stall` after the work of each new transaction. Returns the function that ends this. */
export function beforeEachCommit(store: Store, stall: () => unknown): () => void {
  // A kernel's store is a proxy, whose own `write` calls this one.
  const write: Store["write"] = Object.getOwnPropertyDescriptor(store, "write")?.value;
  store.write = (work) => write((tx) => work(tx).finally(stall));
  return () => {
    store.write = write;
  };
}

/**
 * Stalls the transaction of `write` before its COMMIT, until `overtake` has ended or waits for a lock. Returns the results
 * of both. Nothing else may write in the meantime.
 */
export async function withStalledCommit<Written, Seen>(
  store: Store,
  write: () => Promise<Written>,
  overtake: () => Promise<Seen>,
): Promise<[Written, Seen]> {
  // SQLite has a single writer, so nothing can overtake a commit there.
  if (store.engine === "sqlite") return [await write(), await overtake()];
  const [stalled, woken] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const restore = beforeEachCommit(store, () => {
    restore();
    stalled.resolve();
    return woken.promise;
  });
  const writing = write();
  await stalled.promise;
  let hasEnded = false;
  const overtaking = overtake().finally(() => {
    hasEnded = true;
  });
  while (!hasEnded && !(await isSomeoneWaiting(store))) await sleep(5);
  woken.resolve();
  return Promise.all([writing, overtaking]);
}

async function isSomeoneWaiting(store: Store): Promise<boolean> {
  const waiting = sql`select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`;
  return (await store.read((database) => waiting.execute(tablesOf(database)))).value.rows.length > 0;
}
