/**
 * Lets the commands of a queue run one after the other, on all nodes. PostgreSQL notices conflicts by index page, and a class's
 * new rows are all on the same pages. So of two students who submit together, one would have to start again.
 *
 * The turn must come before the transaction's snapshot. LOCK is the only way to wait that takes none, so each queue is an empty
 * table. Turns only save work: transactions stay serializable, with a turn or without.
 */
import { crc32 } from "node:zlib";
import type pg from "pg";
import { hasCode } from "./failures.ts";

/** After this, a command runs without its turn, because the node that has it may be frozen. */
const turnWaitMsMax = 2_000;

/** Begins a transaction in its turn. `begin` must put the SQL that it gets before any query. */
export async function beginInTurn(
  client: pg.PoolClient,
  queue: string,
  begin: (first?: string) => Promise<unknown>,
): Promise<void> {
  const table = `store_queue_${crc32(queue)}`;
  const takeTurn = () =>
    begin(`set local lock_timeout = ${turnWaitMsMax}; lock table ${table} in exclusive mode`);
  await takeTurn()
    .catch(async (error: unknown) => {
      if (!hasCode(error, /^42P01$/)) throw error;
      // This is the queue's first command. Another node may be faster to create its table.
      await client.query(`rollback; create table if not exists ${table} ()`).catch(() => {});
      await takeTurn();
    })
    .catch(async (error: unknown) => {
      if (!hasCode(error, /^(55P03|42P01)$/)) throw error;
      await client.query("rollback");
      await begin();
    });
}
