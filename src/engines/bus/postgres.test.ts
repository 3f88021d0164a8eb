import assert from "node:assert/strict";
import { EventEmitter, on, once } from "node:events";
import { test } from "node:test";
import pg from "pg";
import { ManualClock } from "#base/clock.ts";
import { systemRandom as random } from "#base/random.ts";
import { createTestDatabase } from "../store/testing/postgres-cluster.ts";
import { openPostgresBus } from "./postgres.ts";

test("messages of any size and script arrive in order, also after the connection was lost", async (t) => {
  const database = await createTestDatabase();
  const events = new EventEmitter();
  const clock = new ManualClock();
  const open = () =>
    openPostgresBus({ url: database.url, clock, random, onError: () => events.emit("broken") });
  const [a, b] = [await open(), await open()];
  const admin = new pg.Client(database.url);
  t.after(async () => {
    await Promise.all([a.close(), b.close(), admin.end()]);
    await database.drop();
  });
  const [from, to] = [`${a.node}/x`, `${b.node}/y`];
  b.listen(to, (message, sender) => events.emit("message", message, sender));
  const received = on(events, "message");
  const messages = ["same", "same", "x".repeat(100_000), "é😀\0\\".repeat(9_000), { list: [1, null] }];
  for (const message of messages) a.send(from, to, message);
  for (const message of messages) assert.deepEqual((await received.next()).value, [message, from]);

  await admin.connect();
  const broken = once(events, "broken");
  await admin.query("select pg_terminate_backend(pid) from pg_stat_activity where query = $1", [
    `listen ${b.node}`,
  ]);
  await broken;
  clock.advance(1_000);
  const repeating = setInterval(() => a.send(from, to, "again"), 10);
  t.after(() => clearInterval(repeating));
  assert.deepEqual((await received.next()).value, ["again", from]);
});
