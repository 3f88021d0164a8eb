/** Spreads tables over the workers of a Citus cluster. All other tables stay on the coordinator. */
import pg from "pg";
import { eventTable } from "../event-log.ts";
import { DataFolderRefused } from "../folder-refused.ts";
import { openPool, withClient } from "./connections.ts";
import { takeTurn } from "./event-sequencer.ts";
import { aloneWithSchema } from "./migrate.ts";

/** The column that decides each row's shard, by table. */
export type Distribution = ReadonlyMap<string, string>;

export interface DistributeOptions {
  readonly url: string;
  readonly distribution: Distribution;
  /** Called after each table. `rows` is null if it was distributed before. */
  readonly onTable: (table: string, rows: number | null) => void;
}

/**
 * Distributes the tables one by one, each in a transaction, so it can be stopped and run again. Nodes may keep running,
 * but can't use a table while it's being copied. Returns the number of workers. Throws `DataFolderRefused` if Citus isn't
 * set up.
 */
export async function distributeTables({ url, distribution, onTable }: DistributeOptions): Promise<number> {
  const pool = openPool({ url, max: 1, connectMsMax: 10_000, onIdleError: () => {} });
  try {
    return await withClient(pool, async (client) => {
      const workers = await countWorkers(client);
      await requireTables(client, [...distribution.keys(), "store_event_log_end"]);
      // First, because this also tells nodes that they can no longer compare snapshots.
      if (distribution.has(eventTable)) await markEventLogAsSharded(client);
      for (const [table, column] of distribution) {
        onTable(table, await aloneWithSchema(client, () => distributeOne(client, table, column)));
        // Citus leaves the old rows on the coordinator, where erasing a person would never find them.
        await client.query("select truncate_local_data_after_distributing_table($1)", [table]);
      }
      return workers;
    });
  } finally {
    await pool.end();
  }
}

async function countWorkers(client: pg.ClientBase): Promise<number> {
  const extension = await client.query("select from pg_extension where extname = 'citus'");
  if (extension.rowCount === 0)
    throw new DataFolderRefused(
      "This database doesn't have Citus. Install it, run CREATE EXTENSION citus, and add workers. Nothing was changed.",
    );
  const { rowCount } = await client.query("select from citus_get_active_worker_nodes()");
  if (!rowCount)
    throw new DataFolderRefused(
      "Citus has no workers yet. Add them with citus_add_node. Nothing was changed.",
    );
  return rowCount;
}

async function requireTables(client: pg.ClientBase, tables: readonly string[]): Promise<void> {
  const missing = await client.query("select from unnest($1::text[]) name where to_regclass(name) is null", [
    tables,
  ]);
  if (missing.rowCount !== 0)
    throw new DataFolderRefused(
      "This database doesn't have all tables of this version. Start the school once, then try again. Nothing was changed.",
    );
}

/** From now on, readers of the event log stop at this end, which only moves when all shards have the events before it. */
async function markEventLogAsSharded(client: pg.ClientBase): Promise<void> {
  await client.query(`${takeTurn}; insert into store_event_log_end
    select case when is_called then last_value else 0 end from store_event_positions
    where not exists (select from store_event_log_end)`);
}

/** Returns the number of rows, or null if there was nothing to do. */
async function distributeOne(client: pg.ClientBase, table: string, column: string): Promise<number | null> {
  const known = await client.query("select from pg_dist_partition where logicalrelid = $1::regclass", [
    table,
  ]);
  if (known.rowCount !== 0) return null;
  const name = pg.escapeIdentifier(table);
  const counted = await client.query<{ count: number }>(`select count(*) from ${name}`);
  // Citus wants the column in every unique key. A generated id stays unique without the database's help.
  const { rows } = await client.query<{ name: string }>(
    `select conname as name from pg_constraint where conrelid = $1::regclass and contype = 'p'
       and pg_get_constraintdef(oid) = 'PRIMARY KEY (id)' and $2 <> 'id'`,
    [table, column],
  );
  for (const key of rows.map((row) => pg.escapeIdentifier(row.name)))
    await client.query(
      `alter table ${name} drop constraint ${key}, add constraint ${key} primary key (id, ${pg.escapeIdentifier(column)})`,
    );
  await client.query("select create_distributed_table($1, $2)", [table, column]);
  return counted.rows[0]?.count ?? 0;
}
