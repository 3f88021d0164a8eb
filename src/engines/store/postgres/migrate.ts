/** Updates a PostgreSQL database to this version's schema, one node at a time. */

import type pg from "pg";
import { assert } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import type { Migration } from "../port.ts";
import { addChangeTriggers } from "./changed-rows.ts";
import { clientDatabase } from "./dialect.ts";
import { recordOrigin } from "./origin.ts";

/** Advisory locks have two numbers: ours, and what is locked. */
export const lockSpace = 0x4c594345; // "LYCE"
export const migrationLock = 1;
export const eventLogLock = 2;

/** These tables belong to the store. All others belong to a slice or to the kernel. */
const bootstrap = `
  create table if not exists store_migrations (
    number bigint primary key, name text collate "C" not null unique, applied_at bigint not null);
  create sequence if not exists store_feed_positions as bigint minvalue 1 start 1 cache 1 no cycle;
`;

export interface MigrateOptions {
  readonly client: pg.PoolClient;
  readonly migrations: readonly Migration[];
  readonly clock: Clock;
}

/** Runs the missing `migrations`, each in its own transaction, under a lock that other nodes wait for. */
export async function migrate({ client, migrations, clock }: MigrateOptions): Promise<void> {
  // Another node may be running a long migration. Wait for it, however long it takes.
  await client.query("set lock_timeout = 0; set statement_timeout = 0");
  await client.query(`select pg_advisory_lock(${lockSpace}, ${migrationLock})`);
  try {
    await checkSettings(client);
    await client.query(bootstrap);
    const applied = await client.query<{ name: string }>("select name from store_migrations order by number");
    const names = applied.rows.map((row) => row.name);
    refuseUnknown(names, migrations);
    await recordOrigin(client, clock.now());
    let number = names.length;
    for (const migration of migrations.filter((each) => !names.includes(each.name))) {
      number += 1;
      await runOne(client, migration, number, clock.now());
    }
    await addChangeTriggers(client);
  } finally {
    await client.query(`select pg_advisory_unlock(${lockSpace}, ${migrationLock})`);
    await client.query("reset lock_timeout; reset statement_timeout");
  }
}

async function runOne(
  client: pg.PoolClient,
  migration: Migration,
  number: number,
  now: number,
): Promise<void> {
  await client.query("begin");
  const database = clientDatabase(client);
  try {
    for (const statement of migration.up(database.kysely.schema)) {
      const { sql, parameters } = statement.compile();
      assert(
        parameters.length === 0,
        `the migration ${migration.name} has a statement with parameters: ${sql}`,
      );
      await client.query(sql);
    }
    await client.query("insert into store_migrations (number, name, applied_at) values ($1, $2, $3)", [
      number,
      migration.name,
      now,
    ]);
    await client.query("commit");
  } catch (error) {
    await client.query("rollback");
    throw new Error(`The migration ${migration.name} failed. The database wasn't changed.`, {
      cause: error,
    });
  } finally {
    database.end();
  }
}

function refuseUnknown(applied: readonly string[], migrations: readonly Migration[]): void {
  const known = new Set(migrations.map((migration) => migration.name));
  assert(known.size === migrations.length, "two migrations have the same name");
  const unknown = applied.filter((name) => !known.has(name));
  if (unknown.length === 0) return;
  throw new Error(
    `The database was created by a newer version of Lyceum with changes that this version doesn't know (${unknown.join(", ")}). ` +
      "Start that version or a later one. Nothing was changed.",
  );
}

/** Refuses a server with settings that would break a promise: no durability, or text that is not UTF-8. */
async function checkSettings(client: pg.PoolClient): Promise<void> {
  const { rows } = await client.query<{ encoding: string; synchronous: string }>(
    "select current_setting('server_encoding') as encoding, current_setting('synchronous_commit') as synchronous",
  );
  const [settings] = rows;
  if (settings?.encoding !== "UTF8") {
    throw new Error(`The database's encoding is ${settings?.encoding}. Create it with ENCODING 'UTF8'.`);
  }
  if (settings.synchronous === "off") {
    throw new Error(
      "The database has synchronous_commit = off, so a crash could lose confirmed changes. Set it to on " +
        "(ALTER DATABASE … SET synchronous_commit = on) and start again.",
    );
  }
}
