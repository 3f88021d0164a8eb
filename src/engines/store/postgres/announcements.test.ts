import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { ManualClock } from "#base/clock.ts";
import type { BusListener } from "#engines/bus/port.ts";
import type { Changes } from "../changes.ts";
import { addMark, migrations, openOne, openStore, until } from "../testing/postgres-store.ts";
import {
  type ChangeBus,
  createAnnouncements,
  hearEveryMs,
  heartbeatMs,
  refreshMsMin,
  sendEveryMs,
  silenceMsMax,
} from "./announcements.ts";
import { pollMs } from "./primary-watch.ts";

/** Buses that lose whatever a node sends while it's in `muted`. */
function lossyBuses() {
  const listeners = new Set<BusListener>();
  const muted = new Set<string>();
  const busOf = (node: string, problem: string | null = null): ChangeBus => ({
    node,
    send(from, _to, message) {
      if (!muted.has(node)) for (const listener of listeners) listener(message, from);
    },
    listen(_address, listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    status: () => ({ problem }),
  });
  return { muted, busOf };
}

function twoNodes() {
  const { muted, busOf } = lossyBuses();
  const clock = new ManualClock();
  const heard: Changes[] = [];
  createAnnouncements({ bus: busOf("listener"), clock, listener: (changes) => heard.push(changes) });
  const writer = createAnnouncements({ bus: busOf("writer"), clock, listener: () => {} });
  const announce = async (...keys: string[]) => {
    for (const key of keys) writer.announce([key]);
    // One turn for each node.
    await nextTurn();
    await nextTurn();
  };
  return { muted, clock, heard, writer, announce };
}

test("other nodes hear exactly what changed, and nothing when a node leaves", async () => {
  const { clock, heard, writer, announce } = twoNodes();
  await announce("a", "b");
  clock.advance(3 * silenceMsMax);
  writer.announce(["c"]);
  writer.close();
  await nextTurn();
  clock.advance(3 * silenceMsMax);
  assert.deepEqual(heard, [["a", "b"], ["c"]]);
});

test("many commits cost other nodes few messages and few looks", async () => {
  const { clock, heard, announce } = twoNodes();
  const keys = Array.from({ length: 100 }, (_, at) => `key ${at}`);
  for (const key of keys) {
    await announce(key);
    clock.advance(10);
  }
  clock.advance(sendEveryMs + hearEveryMs);
  assert.deepEqual(heard.flat(), keys);
  assert.ok(heard.length <= 2 + 1_000 / hearEveryMs);
});

test("a lost message is noticed at the next heartbeat, and many cause few refreshes", async () => {
  const { muted, clock, heard, announce } = twoNodes();
  for (let lost = 0; lost < 3; lost++) {
    muted.add("writer");
    await announce("lost");
    muted.clear();
    clock.advance(heartbeatMs);
  }
  assert.deepEqual(heard, [null]);
  clock.advance(5 * refreshMsMin);
  assert.deepEqual(heard, [null, null]);
});

test("a node that dies may not have announced its last commit", () => {
  const { muted, clock, heard } = twoNodes();
  muted.add("writer");
  clock.advance(5 * silenceMsMax);
  assert.deepEqual(heard, [null]);
});

test("while a node's bus is broken, it refreshes regularly and tells the others through the database", {
  timeout: 30_000,
}, async (t) => {
  const { muted, busOf } = lossyBuses();
  muted.add("cut off");
  const clock = new ManualClock();
  const { store, database } = await openOne(t, { clock, bus: busOf("healthy") });
  const { store: cutOff } = await openStore(t, database, { clock, bus: busOf("cut off", "no echo") });
  await cutOff.migrate(migrations);
  const heard: Changes[] = [];
  store.onChange((changes) => heard.push(changes));
  await addMark(cutOff, 1);
  const refreshes = () => cutOff.status().figures.full_refreshes_total ?? 0;
  await until(
    () => heard.length > 0 && refreshes() > 1,
    () => clock.advance(pollMs),
  );
  assert.deepEqual(heard, [null]);
});
