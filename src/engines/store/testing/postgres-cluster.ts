/**
 * Databases in a real PostgreSQL for tests. `npm test` starts one server for all files, and a file that runs alone
 * starts its own. If it can't start, the tests fail. They are never skipped.
 */
import { after } from "node:test";
import pg from "pg";
import type { Migration } from "../port.ts";
import { type PostgresServer, serverForTests } from "./postgres-server.ts";
import { canCatchUp, fitTogether, partsOf, type SchemaParts, sliceOf } from "./schema-parts.ts";

let server: Promise<PostgresServer> | null = null;
let databases = 0;

/** Databases that the next test can use, with what has been created in them. */
const idle = new Map<TestDatabase, SchemaParts>();

after(async () => {
  for (const database of idle.keys()) await database.drop();
  idle.clear();
  const running = server;
  server = null;
  await (await running)?.stop();
});

export interface TestDatabase {
  readonly url: string;
  /** Runs one statement on a new connection, as an admin would. */
  query(sql: string): Promise<pg.QueryResult>;
  /** Replaces one of the server's own functions or views for new connections, to imitate another server. */
  override(definition: string): Promise<void>;
  drop(): Promise<void>;
}

/** Pass this to `override` to make the server report a new timeline, as a standby does after a failover. */
export const nextTimeline = "function pg_control_checkpoint(out timeline_id int) return 1000";

/** A new database without tables, or a copy of `original`, which must have no connections. */
export async function createTestDatabase(original?: TestDatabase): Promise<TestDatabase> {
  server ??= serverForTests();
  const address = (await server).url;
  const url = (database: string) => Object.assign(new URL(address), { pathname: `/${database}` }).href;
  databases += 1;
  const name = `lyceum_test_${process.pid}_${databases}`;
  const template = original === undefined ? "template0" : new URL(original.url).pathname.slice(1);
  // Most real databases sort like a dictionary. With "C", no test could tell if our columns sort by bytes.
  const locale = "locale 'C' locale_provider icu icu_locale 'en'";
  await runOn(url("postgres"), `create database ${name} template ${template} encoding 'UTF8' ${locale}`);
  return {
    url: url(name),
    query: (sql) => runOn(url(name), sql),
    async override(definition) {
      await runOn(
        url(name),
        `alter database ${name} set search_path = public, pg_catalog; create or replace ${definition}`,
      );
    },
    async drop() {
      await runOn(url("postgres"), `drop database ${name} with (force)`);
    },
  };
}

/** Empties all tables. The replication role `replica` turns off the checks of foreign keys. */
const deleteAllRows = `do $$ begin
  set local session_replication_role = replica;
  execute (select string_agg(format('delete from %I', relname), '; ') from pg_class
    where relnamespace = 'public'::regnamespace and relkind = 'r' and relname <> 'store_origin' and pg_relation_size(oid) > 0);
  alter sequence store_event_positions restart;
end $$`;

/**
 * A database without rows, in which only those of `migrations` still have to run that no earlier test needed. Emptying
 * tables is much faster than creating them. Tables of other slices stay, but the store doesn't know of them.
 */
export async function borrowTestDatabase(migrations: readonly Migration[]): Promise<TestDatabase> {
  const wanted = partsOf(migrations);
  const fitting = [...idle].find(([, parts]) => fitTogether(wanted, parts) && canCatchUp(parts, migrations));
  const [database, parts] = fitting ?? [await createTestDatabase(), new Map<string, string>()];
  if (idle.delete(database)) {
    const applied = migrations.filter((migration) => parts.has(sliceOf(migration)));
    await database.query(`${deleteAllRows};
      insert into store_migrations (name, number, applied_at)
      select *, 0 from unnest('{${applied.map(({ name }) => name)}}'::text[]) with ordinality`);
  }
  return {
    ...database,
    async drop() {
      idle.set(database, new Map([...parts, ...wanted]));
    },
  };
}

/** Runs `sql` on a new connection. */
export async function runOn(url: string, sql: string): Promise<pg.QueryResult> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  try {
    return await client.query(sql);
  } finally {
    await client.end();
  }
}
