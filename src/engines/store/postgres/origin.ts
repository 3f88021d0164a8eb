/**
 * Tells a restored database from the original. The table `store_origin` records its own object id and that of its
 * database. A dump or a clone gets other ids. A standby has the same ones, so a failover is no restore.
 */
import { randomUUID } from "node:crypto";
import type pg from "pg";
import type { Store } from "../port.ts";

/** SQL for the two object ids. */
export const objectIds = `concat_ws('/',
  (select oid from pg_database where datname = current_database()), to_regclass('store_origin')::oid)`;

/** Point-in-time recovery keeps the ids too, but unlike a standby it has a target. Empty if there is none. */
const recoveryTarget = `(select coalesce(string_agg(setting, ''), '') from pg_settings
  where name ~ '^recovery_target(_(time|lsn|xid|name))?$')`;

/** Changes nothing. A copy that was never started counts as restored `now`. */
export async function findOrigin(
  client: pg.PoolClient,
  now: number,
): Promise<{ readonly origin: Store["origin"]; readonly isRecorded: boolean }> {
  const tables = await client.query("select where to_regclass('store_origin') is not null");
  if (tables.rowCount === 0) return { origin: null, isRecorded: false };
  const { rows } = await client.query<{ origin: string }>(
    `select origin from store_origin where object_ids = ${objectIds} and ${recoveryTarget} in ('', recovery_target)`,
  );
  // Admins also delete the row, to mark a snapshot that looks like a standby (docs/operate/backup.md).
  if (rows[0] === undefined) return { origin: { copyId: randomUUID(), restoredAt: now }, isRecorded: false };
  return { origin: JSON.parse(rows[0].origin), isRecorded: true };
}

/** Saves the origin, so that all nodes agree on it. Call this under the lock for migrations. */
export async function recordOrigin(client: pg.PoolClient, now: number): Promise<void> {
  const { origin, isRecorded } = await findOrigin(client, now);
  if (isRecorded) return;
  // The table needs a new id, because dumps that are restored on new servers all get the same ones.
  // One message is one transaction.
  await client.query(`drop table if exists store_origin;
    create table store_origin (object_ids text primary key, recovery_target text not null, origin text not null);
    insert into store_origin values (${objectIds}, ${recoveryTarget}, ${client.escapeLiteral(JSON.stringify(origin))})`);
}
