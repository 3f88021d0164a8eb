/** `npm run prove -- postgres-failover` has the other case, a real PgBouncer. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { sql } from "kysely";
import type { Database, Store } from "../port.ts";
import { addMark, marks, openOne } from "../testing/postgres-store.ts";

const oneConnection = { readersMax: 1, writersMax: 1 };
const allMarks = (database: Database) => marks(database).selectFrom("marks").selectAll().execute();

async function preparedForReads(store: Store): Promise<string[]> {
  const query = sql<{ statement: string }>`select statement from pg_prepared_statements`;
  const { value } = await store.read((database) => query.execute(marks(database)));
  return value.rows.map(({ statement }) => statement).filter((statement) => statement.includes("marks"));
}

test("a query that comes again is prepared once", async (t) => {
  const { store } = await openOne(t, oneConnection);
  for (let round = 0; round < 4; round++) await store.read(allMarks);
  assert.deepEqual(await preparedForReads(store), ['select * from "marks"']);
});

test("reads and commands go on when another node adds a column", async (t) => {
  const { store, database } = await openOne(t, oneConnection);
  await addMark(store, 1);
  const calls = [() => store.read(allMarks), () => store.write((tx) => allMarks(tx.database))];
  for (const [at, call] of calls.entries()) {
    for (let round = 0; round < 2; round++) await call();
    await database.query(`alter table marks add column note_${at} text`);
    assert.ok(Object.hasOwn((await call()).value[0] ?? {}, `note_${at}`));
  }
});
