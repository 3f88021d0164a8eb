/** Updates a PostgreSQL database to this version's schema, one node at a time. */

import type pg from "pg";
import { assert } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import { DataFolderRefused } from "../folder-refused.ts";
import { requireKnownMigrations } from "../other-release.ts";
import { type Database, type Migration, tablesOf } from "../port.ts";
import { changeLogTable, insertChanges } from "./change-log.ts";
import { openPool, withClient } from "./connections.ts";
import { clientDatabase, runOn } from "./dialect.ts";
import { eventTables } from "./event-sequencer.ts";
import { lockSpace, migrationLock } from "./locks.ts";
import { recordOrigin } from "./origin.ts";

/** The tables `store_…` belong to the store. All others belong to a slice or to the kernel. */
const bootstrap = `
  create table if not exists store_migrations (
    number bigint primary key, name text collate "C" not null unique, applied_at bigint not null);
  create sequence if not exists store_unannounced;
  ${changeLogTable};
  ${eventTables}`;

const waitMsMax = 5_000;

export interface MigrateOptions {
  readonly client: pg.PoolClient;
  readonly migrations: readonly Migration[];
  readonly clock: Clock;
}

/** Runs the missing `migrations`, each in its own transaction. */
export async function migrate({ client, migrations, clock }: MigrateOptions): Promise<void> {
  await checkSettings(client);
  const applied = await aloneWithSchema(client, async () => {
    await client.query(bootstrap);
    const names = await knownMigrationsIn(client, migrations);
    await recordOrigin(client, clock.now());
    return new Set(names);
  });
  for (const migration of migrations.filter(({ name }) => !applied.has(name)))
    await aloneWithSchema(client, () => runOne(client, migration, clock.now())).catch((cause: unknown) => {
      throw new Error(`The migration ${migration.name} failed. The database wasn't changed.`, { cause });
    });
}

/** The names of the migrations that have run. The database must not be empty. */
export async function appliedMigrations(database: Database): Promise<string[]> {
  const rows = await tablesOf<{ store_migrations: { number: number; name: string } }>(database)
    .selectFrom("store_migrations")
    .select("name")
    .orderBy("number")
    .execute();
  return rows.map(({ name }) => name);
}

/** Runs `work` in a transaction, while no other node changes the schema. Waits for that, however long it takes. */
export async function aloneWithSchema<T>(client: pg.ClientBase, work: () => Promise<T>): Promise<T> {
  await client.query(`begin isolation level read committed; set local lock_timeout = 0; set local statement_timeout = 0;
    select pg_advisory_xact_lock(${lockSpace}, ${migrationLock})`);
  try {
    const value = await work();
    await client.query("commit");
    return value;
  } catch (error) {
    await client.query("rollback");
    throw error;
  }
}

async function runOne(client: pg.PoolClient, migration: Migration, now: number): Promise<void> {
  const { rowCount } = await client.query(
    `insert into store_migrations (number, name, applied_at)
     select coalesce(max(number), 0) + 1, $1, $2 from store_migrations on conflict (name) do nothing`,
    [migration.name, now],
  );
  // Another node was faster.
  if (rowCount === 0) return;
  await client.query(insertChanges, [null]);
  for (const statement of migration.up(clientDatabase(runOn(client)).kysely.schema)) {
    const { sql, parameters } = statement.compile();
    assert(
      parameters.length === 0,
      `the migration ${migration.name} has a statement with parameters: ${sql}`,
    );
    await client.query(sql);
  }
  for (const table of migration.leavesRoomIn ?? [])
    await client.query(`alter table ${client.escapeIdentifier(table)} set (fillfactor = 50)`);
}

/** Throws `OtherRelease` like `migrate`, but only reads. The database must not be empty. */
export async function requireKnownDatabase(url: string, migrations: readonly Migration[]): Promise<void> {
  const pool = openPool({ url, max: 1, connectMsMax: waitMsMax, answerMsMax: waitMsMax, onIdleError() {} });
  await withClient(pool, (client) => knownMigrationsIn(client, migrations)).finally(() => pool.end());
}

async function knownMigrationsIn(client: pg.PoolClient, migrations: readonly Migration[]): Promise<string[]> {
  assert(
    new Set(migrations.map(({ name }) => name)).size === migrations.length,
    "two migrations have the same name",
  );
  const applied = await appliedMigrations(clientDatabase(runOn(client)).kysely);
  requireKnownMigrations("The PostgreSQL database", applied, migrations);
  return applied;
}

/** Refuses a server with settings that would break a promise: no durability, or text that is not UTF-8. */
async function checkSettings(client: pg.PoolClient): Promise<void> {
  const { rows } = await client.query<{ encoding: string; synchronous: string }>(
    "select current_setting('server_encoding') as encoding, current_setting('synchronous_commit') as synchronous",
  );
  const [settings] = rows;
  if (settings?.encoding !== "UTF8")
    throw new DataFolderRefused(
      `The database's encoding is ${settings?.encoding}. Create it with ENCODING 'UTF8'.`,
    );
  if (settings.synchronous === "off") {
    throw new DataFolderRefused(
      "The database has synchronous_commit = off, so a crash could lose confirmed changes. Set it to on " +
        "(ALTER DATABASE … SET synchronous_commit = on) and start again.",
    );
  }
}
