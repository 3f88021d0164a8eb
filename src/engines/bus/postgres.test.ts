import assert from "node:assert/strict";
import { EventEmitter, on, once } from "node:events";
import { test } from "node:test";
import pg from "pg";
import { ManualClock } from "#base/clock.ts";
import { systemRandom as random } from "#base/random.ts";
import { createTestDatabase } from "../store/testing/postgres-cluster.ts";
import { openPostgresBus } from "./postgres.ts";
import { checkBusContract } from "./testing/contract.ts";

test("the bus on PostgreSQL keeps the contract, and reconnects by itself", async (t) => {
  const database = await createTestDatabase();
  const events = new EventEmitter();
  const clock = new ManualClock();
  const open = () =>
    openPostgresBus({ url: database.url, clock, random, onError: () => events.emit("broken") });
  const [a, b, c] = [await open(), await open(), await open()];
  const admin = new pg.Client(database.url);
  t.after(async () => {
    await Promise.all([a.close(), b.close(), c.close(), admin.end()]);
    await database.drop();
  });
  const [from, to] = [`${a.node}/x`, `${b.node}/y`];
  b.listen(to, (message, sender) => events.emit("message", message, sender));
  const received = on(events, "message");

  await admin.connect();
  const broken = once(events, "broken");
  await admin.query("select pg_terminate_backend(pid) from pg_stat_activity where query like $1", [
    `listen ${b.node}%`,
  ]);
  await broken;
  assert.notEqual(b.status().problem, null);
  clock.advance(1_000);
  const repeating = setInterval(() => a.send(from, to, "again"), 10);
  t.after(() => clearInterval(repeating));
  assert.deepEqual((await received.next()).value, ["again", from]);
  clearInterval(repeating);
  await checkBusContract([a, b, c]);
});
