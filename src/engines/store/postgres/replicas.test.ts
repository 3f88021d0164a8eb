/** Read replicas and failovers, with a real standby. */
import assert from "node:assert/strict";
import { after, before, type TestContext, test } from "node:test";
import { ManualClock } from "#base/clock.ts";
import { Unavailable } from "#engines/errors.ts";
import { keyNumber } from "../changes.ts";
import { type ReadOptions, type Store, snapshotStamp } from "../port.ts";
import { createTestDatabase, runOn } from "../testing/postgres-cluster.ts";
import { type PostgresServer, startPrimaryAndStandby } from "../testing/postgres-server.ts";
import { addMark, marks, migrations, openStore, until } from "../testing/postgres-store.ts";
import { openProxy } from "../testing/tcp-proxy.ts";
import { pollMs } from "./primary-watch.ts";
import { staleMsMax } from "./replicas.ts";

const timeout = 60_000;
let primary: PostgresServer;
let standby: PostgresServer;
before(async () => ({ primary, standby } = await startPrimaryAndStandby()));
after(async () => {
  await standby.stop();
  await primary.stop();
});

async function openWithReplica(t: TestContext, replicaUrl = standby.url) {
  const clock = new ManualClock(Date.now());
  const { store } = await openStore(t, primary, { clock, replicaUrls: [replicaUrl] });
  await store.migrate(migrations);
  const warns = (pattern: RegExp) => () =>
    store.status().warnings?.some((each) => pattern.test(each)) === true;
  return { store, clock, warns, tick: () => clock.advance(pollMs) };
}

/** Whether the read sees this mark, and which server answered. */
async function look(store: Store, mark: number, options: ReadOptions = {}): Promise<string> {
  const before = store.status().figures.replica_reads_total;
  const { value } = await store.read(
    (database) => marks(database).selectFrom("marks").selectAll().where("position", "=", mark).execute(),
    { mayUseReplica: true, ...options },
  );
  const server = store.status().figures.replica_reads_total === before ? "primary" : "replica";
  return `${value.length === 0 ? "missing" : "found"} on the ${server}`;
}

test("a replica's snapshot has a stamp of the primary, except for rows that have changed since", {
  timeout,
}, async (t) => {
  const { store, tick } = await openWithReplica(t);
  const stampOf = async (options: ReadOptions) =>
    (await store.read(async (db) => db[snapshotStamp], { wantsStamp: true, ...options })).value;
  const onReplica = async (atLeast: number) => {
    const stamp = await stampOf({ mayUseReplica: true, atLeast });
    return stamp?.isOfReplica ? stamp : undefined;
  };
  let mark = 1_000;
  await until(async () => {
    await addMark(store, ++mark);
    return (await onReplica(0)) !== undefined;
  }, tick);
  const before = (await stampOf({})) ?? assert.fail("no stamp");
  // The clock stands still, so no later snapshot of the primary is noted.
  const { position } = await addMark(store, ++mark);
  await until(async () => (await onReplica(position)) !== undefined);
  const stamp = (await onReplica(position)) ?? assert.fail("no stamp");
  const isSame = (table: string, other = before) =>
    stamp.history.isUnchanged([{ table, keys: [[keyNumber(table)]] }], other, stamp);
  assert.deepEqual([isSame("marks"), isSame("marks", stamp), isSame("others")], [false, false, true]);
});

test("a replica answers until it's behind the reader, or two seconds behind the primary", {
  timeout,
}, async (t) => {
  const { store, clock, warns, tick } = await openWithReplica(t);
  const first = await addMark(store, 1);
  await until(
    async () => (await look(store, 1, { atLeast: first.position })) === "found on the replica",
    tick,
  );
  assert.equal(await look(store, 1, { strong: true }), "found on the primary");
  assert.equal(await look(store, 1, { mayUseReplica: false }), "found on the primary");

  await runOn(standby.url, "select pg_wal_replay_pause()");
  await until(
    async () =>
      (await runOn(standby.url, "select pg_get_wal_replay_pause_state() as s")).rows[0].s === "paused",
  );
  const second = await addMark(store, 2);
  assert.equal(await look(store, 2), "missing on the replica");
  assert.equal(await look(store, 2, { atLeast: second.position }), "found on the primary");
  const insisting = store.read(
    (database) =>
      marks(database).selectFrom("marks").select("name").where("position", "=", 2).executeTakeFirstOrThrow(),
    { mayUseReplica: true },
  );
  assert.deepEqual((await insisting).value, { name: "mark 2" }, "the primary has the last word on a refusal");

  clock.advance(staleMsMax + 1);
  for (let read = 0; read < 3; read++) assert.equal(await look(store, 2), "found on the primary");
  await until(warns(/isn't used right now. It is more than 2 seconds behind/), tick);

  await runOn(standby.url, "select pg_wal_replay_resume()");
  await until(async () => (await look(store, 2)) === "found on the replica", tick);
  assert.ok(!warns(/replica/)());
});

test("a replica that is gone, or is something else, only costs a warning", { timeout }, async (t) => {
  const other = await createTestDatabase();
  t.after(() => other.drop());
  const cases = [
    ["postgres://postgres@127.0.0.1:1/postgres", /can't be reached/],
    [other.url, /a primary, not a standby/],
    [standby.url.replace(/postgres$/, "template1"), /isn't a copy of this school's database/],
  ] as const;
  for (const [url, warning] of cases) {
    const { store, warns, tick } = await openWithReplica(t, url);
    assert.equal(await look(store, 0), "missing on the primary");
    await until(warns(warning), tick);
  }
});

test("while the address leads to a standby, everything is unavailable until it's promoted", {
  timeout,
}, async (t) => {
  const proxy = await openProxy(t, primary.url);
  const { store } = await openStore(t, proxy);
  await store.migrate(migrations);
  proxy.switchTo(standby.url);
  const noPrimary = (error: unknown) =>
    error instanceof Unavailable && /no primary server/.test(error.message);
  await Promise.all([
    assert.rejects(addMark(store, 3), noPrimary),
    assert.rejects(look(store, 3), noPrimary),
  ]);
  await runOn(standby.url, "select pg_promote()");
  await addMark(store, 3);
  assert.equal(await look(store, 3, { atLeast: 10 ** 14 }), "found on the primary");
});
