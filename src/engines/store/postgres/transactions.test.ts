import assert from "node:assert/strict";
import { test } from "node:test";
import pg from "pg";
import type { Database, Store } from "../port.ts";
import {
  gate,
  isWaitingForTurn,
  marks,
  openOne,
  openStore,
  positions,
  until,
} from "../testing/postgres-store.ts";

const allMarks = (database: Database) => marks(database).selectFrom("marks").selectAll().execute();

/** Any two of these conflict if they overlap. */
function addNext(store: Store, queue: string, beforeCommit = async () => {}) {
  return store.write(
    async ({ database }) => {
      const { length: position } = await allMarks(database);
      await marks(database)
        .insertInto("marks")
        .values({ name: `${position}`, position })
        .execute();
      await beforeCommit();
    },
    { queue },
  );
}

test("a command in a queue waits for the one on another node, and sees what that has changed", async (t) => {
  const { store, database } = await openOne(t);
  const { store: other } = await openStore(t, database);
  const [hasAdded, mayCommit] = [gate(), gate()];
  const first = addNext(store, "marks", () => Promise.resolve(hasAdded.open()).then(() => mayCommit.opened));
  await hasAdded.opened;
  await other.write(async () => {}, { queue: "another" });
  const second = addNext(other, "marks");
  await until(() => isWaitingForTurn(database));
  mayCommit.open();
  await Promise.all([first, second]);
  assert.deepEqual(await positions(store), [0, 1]);
  assert.deepEqual(
    [store, other].map((each) => each.status().figures.conflicts_total),
    [0, 0],
  );
});

test("a frozen command doesn't stop its queue, and both still count (long)", async (t) => {
  const { store } = await openOne(t);
  const [hasAdded, mayCommit] = [gate(), gate()];
  const frozen = addNext(store, "marks", () => Promise.resolve(hasAdded.open()).then(() => mayCommit.opened));
  await hasAdded.opened;
  // It goes ahead without its turn, with a row of its own.
  await store.write(
    ({ database }) => marks(database).insertInto("marks").values({ name: "next", position: 1 }).execute(),
    { queue: "marks" },
  );
  mayCommit.open();
  await frozen;
  assert.deepEqual(await positions(store), [0, 1]);
});

test("a command only repeats a query after it has changed the table, or undone a change", async (t) => {
  const { store } = await openOne(t);
  const sent = t.mock.method(pg.Client.prototype, "query");
  const { value: seen } = await store.write(async ({ database, attempt }) => {
    const seen: number[][] = [];
    async function look() {
      const rows = await allMarks(database);
      seen.push(rows.map(({ position }) => position));
      for (const row of rows) row.position = -1;
    }
    await marks(database).insertInto("marks").values({ name: "a", position: 1 }).execute();
    await look();
    await look();
    await attempt(async () => {
      await marks(database).updateTable("marks").set({ position: 2 }).execute();
      await look();
      throw new Error("undone");
    }).catch(look);
    return seen;
  });
  assert.deepEqual(seen, [[1], [1], [2], [1]]);
  const selects = sent.mock.calls.filter((call) =>
    /select \* from .*marks/.test(JSON.stringify(call.arguments)),
  );
  assert.equal(selects.length, 3);
});
