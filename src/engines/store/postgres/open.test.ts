/** What only PostgreSQL does: commands in parallel, the order of the event log, migrations, restored copies. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import { ManualClock } from "#base/clock.ts";
import { asCaller } from "#engines/caller.ts";
import { Busy } from "#engines/errors.ts";
import { eventLogCompleteTo, type Migration } from "../port.ts";
import { eventsNamed, loggedEvents } from "../testing/event-table.ts";
import { createTestDatabase, nextTimeline } from "../testing/postgres-cluster.ts";
import {
  addMark,
  gate,
  marks,
  migrations,
  openOne,
  openStore,
  positions,
  until,
} from "../testing/postgres-store.ts";
import { takeTurn } from "./event-sequencer.ts";
import { openPostgresStore } from "./open.ts";
import { pollMs } from "./primary-watch.ts";
import { commandAttemptsMax } from "./retries.ts";
import { flood } from "./starvation.ts";

const timeout = 30_000;

test("a slow command holds up no other, and its events come after those that a reader has seen", async (t) => {
  const { store, database } = await openOne(t);
  const { store: other } = await openStore(t, database);
  const [hasAppended, mayEnd] = [gate(), gate()];
  const slow = store.write(async (tx) => {
    await tx.appendEvents(eventsNamed("slow"));
    hasAppended.open();
    await mayEnd.opened;
  });
  await hasAppended.opened;
  await other.write((tx) => tx.appendEvents(eventsNamed("fast")));
  assert.deepEqual(await loggedEvents(store), ["1 fast"]);
  mayEnd.open();
  await slow;
  assert.deepEqual(await loggedEvents(store), ["1 fast", "2 slow"]);
});

test("commands are answered while another node has its turn at the event log", { timeout }, async (t) => {
  const clock = new ManualClock();
  const { store, database } = await openOne(t, { clock });
  const node = new pg.Client(database.url);
  await node.connect();
  await node.query(`begin; ${takeTurn}`);
  let isAnswered = false;
  void store.write((tx) => tx.appendEvents(eventsNamed("waiting"))).then(() => (isAnswered = true));
  const isWaiting = async () =>
    (
      await database.query(
        "select from pg_stat_activity where datname = current_database() and wait_event = 'advisory'",
      )
    ).rowCount === 1;
  await until(async () => isAnswered || (await isWaiting()));
  await until(
    () => isAnswered,
    () => clock.advance(pollMs),
  );
  assert.deepEqual(await loggedEvents(store), []);
  await node.end();
  await until(async () => (await loggedEvents(store)).length === 1);
});

test("the events of a node that died after its commit reach the event log", { timeout }, async (t) => {
  const clock = new ManualClock();
  const { store, database } = await openOne(t, { clock });
  await database.query(
    "insert into store_pending_events (type, data, at) values ('a', '{}', 0), ('b', '{}', 0)",
  );
  const woken = Promise.withResolvers<void>();
  store.onChange((changes) => changes?.includes("event_log") && woken.resolve());
  clock.advance(pollMs);
  await woken.promise;
  assert.deepEqual(await loggedEvents(store), ["1 a", "2 b"]);
});

test("a sharded event log ends where a shard doesn't show its events yet", { timeout }, async (t) => {
  const clock = new ManualClock();
  const { store, database } = await openOne(t, { clock });
  // Position 1 is given out, but its shard is still committing.
  await database.query(`insert into store_event_log_end values (0); insert into store_pending_events
    (type, data, at, position) values ('late', '{}', 0, nextval('store_event_positions'))`);
  await store.migrate(migrations);
  const end = async () => (await store.read(async (db) => db[eventLogCompleteTo])).value;
  await store.write((tx) => tx.appendEvents(eventsNamed("next")));
  assert.deepEqual([await loggedEvents(store), await end()], [["2 next"], 0]);
  await database.query("insert into event_log values (1, 'late', '{}', 0)");
  await until(
    async () => (await end()) === 2,
    () => clock.advance(pollMs),
  );
});

test("two commands that each rely on what the other changes do not both succeed", async (t) => {
  const { store } = await openOne(t);
  // Each may add a mark only if there is none. Weaker isolation breaks this rule.
  let runs = 0;
  const bothHaveLooked = gate();
  const addTheOnlyOne = (name: string) =>
    store.write(async ({ database }) => {
      const there = await marks(database).selectFrom("marks").select("name").execute();
      runs += 1;
      if (runs === 2) bothHaveLooked.open();
      await bothHaveLooked.opened;
      if (there.length > 0) return false;
      await marks(database).insertInto("marks").values({ name, position: 0 }).execute();
      return true;
    });
  const answers = await Promise.all([addTheOnlyOne("a"), addTheOnlyOne("b")]);
  assert.deepEqual(answers.map((answer) => answer.value).toSorted(), [false, true]);
  assert.equal(runs, 3, "the one that collided was run again");
});

test("a conflict is retried even when the command answers with another error, and not for ever", async (t) => {
  const { store, database } = await openOne(t);
  await store.write(({ database: db }) =>
    marks(db).insertInto("marks").values({ name: "a", position: 0 }).execute(),
  );
  let runs = 0;
  const losing = store.write(async (tx) => {
    runs += 1;
    await marks(tx.database).selectFrom("marks").selectAll().execute();
    await database.query("update marks set position = position + 1");
    await tx
      .attempt(() => marks(tx.database).updateTable("marks").set({ position: -1 }).execute())
      .catch((cause: unknown) => {
        throw new Error("hidden", { cause });
      });
  });
  await assert.rejects(losing, (error) => error instanceof Busy && error.retryAfterMs > 0);
  assert.equal(runs, commandAttemptsMax);
  assert.deepEqual(await positions(store), [commandAttemptsMax]);
});

test("a stream of short commands on another node doesn't starve a long one", { timeout }, async (t) => {
  const { store, database } = await openOne(t);
  const { store: other } = await openStore(t, database);
  await database.query("insert into marks (name, position) values ('a', 0)");
  let [sent, isDone] = [0, false];
  const stream = asCaller("person:eve", async () => {
    while (!isDone) {
      await other.giveWay?.();
      await other.write((tx) => marks(tx.database).updateTable("marks").set({ position: ++sent }).execute());
    }
  });
  await until(() => sent > flood.commands);
  const long = asCaller("person:ada", () =>
    store.write(async (tx) => {
      await marks(tx.database).selectFrom("marks").selectAll().execute();
      await sleep(100);
      await marks(tx.database).updateTable("marks").set({ position: -1 }).execute();
    }),
  );
  await assert.doesNotReject(Promise.all([stream, long.finally(() => (isDone = true))]));
});

test("what waits for a database that is too busy is bounded", async (t) => {
  const { store } = await openOne(t, { queueMax: 2, writersMax: 1 });
  const hold = gate();
  const first = store.write(() => hold.opened);
  const second = store.write(async () => "done");
  await assert.rejects(
    store.write(async () => {}),
    Busy,
  );
  hold.open();
  await first;
  assert.equal((await second).value, "done");
});

test("a node hears of what another has committed", async (t) => {
  const clock = new ManualClock();
  const { store, database } = await openOne(t, { clock });
  const { store: other } = await openStore(t, database);
  const heard = Promise.withResolvers<number>();
  store.onCommit(heard.resolve);
  const { position } = await addMark(other, 1);
  clock.advance(pollMs);
  assert.ok((await heard.promise) >= position);
});

test("two nodes that start at once make the schema once", async (t) => {
  const database = await createTestDatabase();
  const nodes = [await openStore(t, database), await openStore(t, database)];
  t.after(() => database.drop());
  await Promise.all(nodes.map(({ store }) => store.migrate(migrations)));
  const { rows } = await database.query("select name from store_migrations order by number");
  assert.deepEqual(
    rows,
    migrations.map(({ name }) => ({ name })),
  );
});

test("a failed migration leaves the schema as it was, and says which it was", async (t) => {
  const { store, database } = await openOne(t);
  const failing: Migration = {
    name: "marks/0002-twice",
    up: (schema) => [
      schema.createTable("fresh").addColumn("id", "text"),
      schema.createTable("marks").addColumn("id", "text"),
    ],
  };
  await assert.rejects(store.migrate([...migrations, failing]), /marks\/0002-twice/);
  const { rows } = await database.query("select to_regclass('fresh') as fresh");
  assert.deepEqual(rows, [{ fresh: null }]);
});

test("a database that would lose what it acknowledged is refused", async (t) => {
  const database = await createTestDatabase();
  await database.query(
    "do $$ begin execute format('alter database %I set synchronous_commit = off', current_database()); end $$",
  );
  const { store } = await openStore(t, database);
  t.after(() => database.drop());
  await assert.rejects(store.migrate(migrations), /synchronous_commit/);
});

test("an integer beyond 53 bits is a fault, never a rounded value", async (t) => {
  const { store, database } = await openOne(t);
  await database.query("insert into marks (name, position) values ('big', 9007199254740993)");
  await assert.rejects(positions(store), /53 bits/);
});

test("a provider that withholds the server's control data keeps no school from starting", async (t) => {
  const database = await createTestDatabase();
  const role = `lyceum_plain_${process.pid}`;
  await database.query("revoke execute on function pg_control_checkpoint() from public");
  await database.query(`create role ${role} login password 'plain'`);
  t.after(async () => {
    await database.query(`drop role ${role}`);
    await database.drop();
  });
  const address = new URL(database.url);
  address.username = role;
  address.password = "plain";
  const { store, errors } = await openStore(t, { ...database, url: address.href });
  assert.match(store.history, /^[0-9a-f]{8}/);
  assert.deepEqual(errors, []);

  const historyNow = async () => (await openStore(t, { ...database, url: address.href })).store.history;
  assert.equal(await historyNow(), store.history, "all nodes agree");
  await database.override("function pg_postmaster_start_time() returns timestamptz return to_timestamp(1)");
  assert.notEqual(await historyNow(), store.history, "a snapshot on another server has its own positions");
});

test("each restore makes a new copy, and a failover doesn't", async (t) => {
  const { store, database } = await openOne(t);
  const restart = async () => {
    const { store: next } = await openStore(t, database);
    await next.migrate(migrations);
    await next.close();
    return next;
  };
  const recoverTo = (time: string) =>
    database.override(`view pg_settings as select 'recovery_target_time' as name, '${time}' as setting`);
  await database.override(nextTimeline);
  let last = await restart();
  assert.notEqual(last.history, store.history);
  assert.equal(last.origin, null);

  const restores = {
    dump: () =>
      database.query(
        "create table dumped as table store_origin; drop table store_origin; alter table dumped rename to store_origin",
      ),
    "marked snapshot": () => database.query("delete from store_origin"),
    "point in time": () => recoverTo("2026-11-21 10:14"),
  };
  for (const [name, restore] of Object.entries(restores)) {
    await restore();
    const copy = await restart();
    assert.notEqual(copy.origin, null, name);
    assert.notEqual(copy.origin?.copyId, last.origin?.copyId, name);
    assert.notEqual(copy.history, last.history, name);
    last = await restart();
    assert.deepEqual([last.origin, last.history], [copy.origin, copy.history], name);
  }
  await recoverTo("");
  assert.deepEqual((await restart()).origin, last.origin, "the copy's standby has no target");
});

test("a backup is refused with what to use instead", async (t) => {
  const { store } = await openOne(t);
  await assert.rejects(store.snapshotTo("/nowhere"), /pg_dump/);
});

test("a database that is not there is named by its setting", async () => {
  const log = { error: () => {} };
  await assert.rejects(
    openPostgresStore({ url: "postgres://nobody@127.0.0.1:1/none", clock: new ManualClock(), log }),
    /LYCEUM_DATABASE_URL/,
  );
});

test("closing the store during a look at the position is no fault", async (t) => {
  const clock = new ManualClock();
  const { store, errors } = await openOne(t, { clock });
  clock.advance(pollMs);
  await store.close();
  // What the look does after the store has closed.
  await new Promise((resolve) => setImmediate(resolve));
  assert.deepEqual(errors, []);
});
