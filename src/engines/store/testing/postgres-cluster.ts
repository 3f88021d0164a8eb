/**
 * Databases in a real PostgreSQL for tests. `npm test` starts one server for all files, and a file that runs alone
 * starts its own. If it can't start, the tests fail. They are never skipped.
 */
import { after } from "node:test";
import pg from "pg";
import { type PostgresServer, serverForTests } from "./postgres-server.ts";

let server: Promise<PostgresServer> | null = null;
let databases = 0;

/** Emptied databases that the next test can use, by their schema. */
const idle = new Map<string, TestDatabase[]>();

after(async () => {
  for (const database of [...idle.values()].flat()) await database.drop();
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

/** For `override`: what a standby says after a failover. */
export const nextTimeline = "function pg_control_checkpoint(out timeline_id int) return 1000";

/** A new database without tables, or a copy of `original`, which must have no connections. */
export async function createTestDatabase(original?: TestDatabase): Promise<TestDatabase> {
  server ??= serverForTests();
  const address = (await server).url;
  const url = (database: string) => Object.assign(new URL(address), { pathname: `/${database}` }).href;
  databases += 1;
  const name = `lyceum_test_${process.pid}_${databases}`;
  const template = original === undefined ? "template0" : new URL(original.url).pathname.slice(1);
  await runOn(url("postgres"), `create database ${name} template ${template} encoding 'UTF8' locale 'C'`);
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

/** As a replica, so that no foreign key is checked and no trigger reports each row. */
const deleteAllRows = `do $$ begin
  set local session_replication_role = replica;
  execute (select string_agg(format('delete from %I', tablename), '; ')
    from pg_tables where schemaname = 'public' and tablename not in ('store_migrations', 'store_origin'));
  alter sequence store_feed_positions restart;
end $$`;

/**
 * A database without rows, which may have the tables of an earlier test with the same `schema`. Emptying tables is
 * much faster than creating them.
 */
export async function borrowTestDatabase(schema: string): Promise<TestDatabase> {
  const database = idle.get(schema)?.pop() ?? (await createTestDatabase());
  return {
    ...database,
    async drop() {
      await database.query(deleteAllRows);
      idle.set(schema, [...(idle.get(schema) ?? []), database]);
    },
  };
}

async function runOn(url: string, sql: string): Promise<pg.QueryResult> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  try {
    return await client.query(sql);
  } finally {
    await client.end();
  }
}
