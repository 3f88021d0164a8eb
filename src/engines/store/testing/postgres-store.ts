/** A store on a new PostgreSQL database with one small table, for the tests of that engine. */
import type { TestContext } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { ManualClock } from "#base/clock.ts";
import { type Database, type Migration, type Store, tablesOf } from "../port.ts";
import { openPostgresStore, type PostgresStoreOptions } from "../postgres/open.ts";
import { eventTableMigration } from "./event-table.ts";
import { createTestDatabase, type TestDatabase } from "./postgres-cluster.ts";

interface Tables {
  marks: { name: string; position: number };
}

export const migrations: readonly Migration[] = [
  {
    name: "marks/0001-marks",
    up: (schema) => [
      schema
        .createTable("marks")
        .addColumn("name", "text", (column) => column.notNull().primaryKey())
        .addColumn("position", "integer", (column) => column.notNull()),
    ],
  },
  eventTableMigration,
];

export const marks = (database: Database) => tablesOf<Tables>(database);

export async function positions(store: Store): Promise<number[]> {
  const { value } = await store.read((db) =>
    marks(db).selectFrom("marks").select("position").orderBy("position").execute(),
  );
  return value.map((row) => row.position);
}

/** Something that a test waits for and releases. */
export function gate(): { readonly opened: Promise<void>; open(): void } {
  const { promise, resolve } = Promise.withResolvers<void>();
  return { opened: promise, open: resolve };
}

export async function openStore(
  t: TestContext,
  database: Pick<TestDatabase, "url">,
  options: Partial<PostgresStoreOptions> = {},
): Promise<{ readonly store: Store; readonly errors: string[] }> {
  const errors: string[] = [];
  const log = { error: (_fields: object, message: string) => errors.push(message) };
  const store = await openPostgresStore({ url: database.url, clock: new ManualClock(), log, ...options });
  t.after(() => store.close());
  return { store, errors };
}

export async function openOne(t: TestContext, options: Parameters<typeof openStore>[2] = {}) {
  const database = await createTestDatabase();
  const opened = await openStore(t, database, options);
  t.after(() => database.drop());
  await opened.store.migrate(migrations);
  return { database, ...opened };
}

export function addMark(store: Store, position: number) {
  return store.write(({ database }) =>
    marks(database)
      .insertInto("marks")
      .values({ name: `mark ${position}`, position })
      .execute(),
  );
}

/** Waits for something that the store does in the background. The test's timeout ends the wait. */
export async function until(isTrue: () => boolean | Promise<boolean>, between = () => {}): Promise<void> {
  while (!(await isTrue())) {
    between();
    await sleep(5);
  }
}

/** Whether a command is waiting in the database for its turn in a queue. */
export async function isWaitingForTurn(database: TestDatabase): Promise<boolean> {
  const { rowCount } = await database.query(
    "select from pg_stat_activity where datname = current_database() and wait_event = 'relation'",
  );
  return rowCount === 1;
}
