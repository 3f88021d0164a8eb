/** A node finds out from the database itself what has changed. These nodes have no bus. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { sql } from "kysely";
import { ManualClock } from "#base/clock.ts";
import { minuteMs } from "#base/time-units.ts";
import { Unavailable } from "#engines/errors.ts";
import type { SnapshotStamp } from "../change-history.ts";
import { keyNumber } from "../changes.ts";
import { snapshotStamp } from "../port.ts";
import { addMark, gate, marks, openOne, openStore, until } from "../testing/postgres-store.ts";

async function twoNodes(t: TestContext) {
  const { database, store: reader } = await openOne(t);
  const clock = new ManualClock();
  const { store: writer } = await openStore(t, database, { clock });
  const stamp = async () =>
    (await reader.read(async (db) => db[snapshotStamp], { wantsStamp: true })).value ??
    assert.fail("no stamp");
  const isSame = async (table: string, before: SnapshotStamp) =>
    before.history.isUnchanged([{ table, keys: [[keyNumber(table)]] }], before, await stamp());
  return { writer, clock, stamp, isSame };
}

test("a command that began before others and commits after them isn't missed", async (t) => {
  const { writer, stamp, isSame } = await twoNodes(t);
  const [written, mayCommit] = [gate(), gate()];
  const slow = writer.write(async ({ database }) => {
    await marks(database).insertInto("marks").values({ name: "slow", position: 1 }).execute();
    written.open();
    await mayCommit.opened;
  });
  await written.opened;
  await addMark(writer, 2);
  const before = await stamp();
  assert.equal(await isSame("marks", before), true);
  mayCommit.open();
  await slow;
  assert.deepEqual([await isSame("marks", before), await isSame("others", before)], [false, true]);
});

test("a change isn't missed after its row was trimmed, or if its keys are unknown", async (t) => {
  const { writer, clock, stamp, isSame } = await twoNodes(t);
  const before = await stamp();
  await addMark(writer, 1);
  await until(async () => {
    clock.advance(minuteMs);
    await writer.write(async () => {});
    const { value } = await writer.read((db) =>
      sql`select from store_changes where keys <> '[]'`.execute(marks(db)),
    );
    return value.rows.length === 0;
  });
  assert.equal(await isSame("marks", before), false);
  const later = await stamp();
  await writer.write(({ database }) => sql`delete from marks`.execute(marks(database)));
  assert.equal(await isSame("marks", later), false);
});

test("a connection that breaks while rows are trimmed is logged as an outage", async (t) => {
  const logged = Promise.withResolvers<object>();
  const warn = (fields: object, message: string) => /old changes/.test(message) && logged.resolve(fields);
  const { store } = await openOne(t, { log: { error() {}, warn } });
  await store.write(async ({ database }) => {
    await sql`create function disconnect() returns trigger language plpgsql
      as 'begin perform pg_terminate_backend(pg_backend_pid()); return null; end'`.execute(marks(database));
    await sql`create trigger disconnect before delete on store_changes
      execute function disconnect()`.execute(marks(database));
  });
  const fields = await logged.promise;
  assert.ok("err" in fields && fields.err instanceof Unavailable);
});

test("reads that start together share a snapshot, but not their errors", async (t) => {
  const { store } = await openOne(t);
  const read = (text: string) =>
    store.read(async (db) => ({ db, rows: (await sql.raw(text).execute(marks(db))).rows }), {
      wantsStamp: true,
    });
  const [one, other] = await Promise.all([read("select 1"), read("select 2")]);
  assert.equal(one.value.db, other.value.db);
  const [, fine] = await Promise.all([
    assert.rejects(read("select 1 / 0"), /division/),
    read("select 1 as one"),
  ]);
  assert.deepEqual(fine.value.rows, [{ one: 1 }]);
});
