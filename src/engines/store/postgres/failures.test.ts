/** What callers are told when the database is in trouble, and that the store recovers automatically. */
import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, type TestContext, test } from "node:test";
import { ManualClock } from "#base/clock.ts";
import { Busy, DatabaseDown, OutcomeUnknown, Unavailable } from "#engines/errors.ts";
import type { Changes } from "../changes.ts";
import {
  addMark,
  marks,
  migrations,
  openOne,
  openStore,
  positions,
  until,
} from "../testing/postgres-store.ts";
import { openProxy } from "../testing/tcp-proxy.ts";
import { openPool, withClient } from "./connections.ts";
import { pollMs } from "./primary-watch.ts";

const unavailable = (pattern: RegExp) => (error: unknown) =>
  error instanceof Unavailable && pattern.test(error.message);

async function openBehindProxy(t: TestContext) {
  const { database } = await openOne(t);
  const proxy = await openProxy(t, database.url);
  const clock = new ManualClock();
  const { store, errors } = await openStore(t, proxy, { clock });
  await store.migrate(migrations);
  return { database, proxy, store, errors, tick: () => clock.advance(pollMs) };
}

describe("a database in trouble", { timeout: 60_000 }, () => {
  test("a command that loses its connection before the commit runs again, and counts once", async (t) => {
    const { store, proxy, database } = await openBehindProxy(t);
    let runs = 0;
    await store.write(async (tx) => {
      const add = (position: number) =>
        marks(tx.database)
          .insertInto("marks")
          .values({ name: `${runs} ${position}`, position })
          .execute();
      await add(1);
      if (++runs === 1) proxy.switchTo(database.url);
      await add(2);
    });
    assert.deepEqual([runs, await positions(store)], [2, [1, 2]]);
  });

  test("a commit without an answer is unknown, isn't repeated, and is still announced", async (t) => {
    const { store, proxy, tick } = await openBehindProxy(t);
    const heard = Promise.withResolvers<Changes>();
    store.onChange(heard.resolve);
    proxy.loseAnswerToCommit();
    await assert.rejects(addMark(store, 1), OutcomeUnknown);
    assert.deepEqual(await positions(store), [1]);
    tick();
    assert.deepEqual(await heard.promise, ["marks"]);
  });

  test("a long outage is refused, shown and logged once, and then it's over", async (t) => {
    const { store, proxy, database, errors, tick } = await openBehindProxy(t);
    proxy.switchTo(null);
    const refused = assert.rejects(addMark(store, 1), unavailable(/can't be reached/));
    const refusedRead = assert.rejects(positions(store), DatabaseDown);
    let ticks = 0;
    await until(() => ++ticks > 20 && store.status().readOnlyBecause !== null, tick);
    await refused;
    await refusedRead;
    assert.deepEqual(errors, ["the database can't be reached"]);
    proxy.switchTo(database.url);
    await until(() => store.status().readOnlyBecause === null, tick);
    await addMark(store, 2);
    assert.deepEqual(await positions(store), [2]);
  });

  test("with a full disk, reads work and commands say why they don't", async (t) => {
    const { store, database } = await openOne(t);
    await database.query(`create function no_space() returns trigger language plpgsql as 'begin raise disk_full; end';
      create trigger no_space before insert on marks execute function no_space()`);
    await assert.rejects(addMark(store, 1), unavailable(/disk is full/));
    await store.write(async () => {});
    assert.match(store.status().readOnlyBecause ?? "", /disk is full/);
    assert.deepEqual(await positions(store), []);
    await database.query("drop function no_space cascade");
    await addMark(store, 1);
    assert.equal(store.status().readOnlyBecause, null);
  });

  test("a pool that has run dry says so", async (t) => {
    const { database } = await openOne(t);
    const pool = openPool({ url: database.url, max: 1, connectMsMax: 10_000, onIdleError: () => {} });
    await withClient(pool, async () => {
      pool.options.connectionTimeoutMillis = 1;
      await assert.rejects(
        withClient(pool, async () => {}),
        (error) => error instanceof Busy && /All connections to the database are busy/.test(error.message),
      );
    });
    await pool.end();
  });

  test("an expired password is named, and a new one in the password file needs no restart", async (t) => {
    const { database } = await openOne(t);
    const role = `lyceum_rotating_${process.pid}`;
    await database.query(`create role ${role} superuser login password 'first'`);
    const folder = await mkdtemp(join(tmpdir(), "lyceum-password-"));
    t.after(() => rm(folder, { recursive: true }));
    const file = join(folder, "password");
    await writeFile(file, "first\n");
    const address = Object.assign(new URL(database.url), { username: role, password: "" });
    address.searchParams.set("password_file", file);
    const proxy = await openProxy(t, address.href);
    const { store } = await openStore(t, proxy);
    await addMark(store, 1);
    await database.query(`alter role ${role} valid until '2020-01-01'`);
    await addMark(store, 2);
    proxy.switchTo(database.url);
    await assert.rejects(addMark(store, 3), unavailable(/refuses Lyceum's password/));
    await database.query(`alter role ${role} password 'se&cond' valid until 'infinity'`);
    await writeFile(file, "se&cond\n");
    await addMark(store, 3);
    await store.close();
    await database.query(`drop role ${role}`);
  });

  test("a clock that differs from the database's gets a warning", async (t) => {
    const clock = new ManualClock(Date.now() + 3_600_000);
    const warning = Promise.withResolvers<string>();
    await openOne(t, {
      clock,
      log: { error: () => {}, warn: (_fields, message) => warning.resolve(message) },
    });
    clock.advance(pollMs);
    assert.match(await warning.promise, /clock is ahead of the database's/);
  });
});
