import assert from "node:assert/strict";
import { test } from "node:test";
import { fleetStateOf } from "./fleet-state.ts";
import type { KnownNode } from "./heartbeats.ts";

const nats = { kind: "bus", product: "NATS", address: "bus:4222", latencyMs: 1, problem: null } as const;

/** Three healthy nodes, with these differences. */
function fleet(changes: Readonly<Record<string, Partial<KnownNode>>> = {}) {
  const names = ["web", "live", "worker"];
  return fleetStateOf(
    names.map((name) => ({
      name,
      masterKeyIds: [],
      busNode: name,
      roles: [name],
      version: "0.3.0",
      startedAt: 0,
      sockets: 0,
      memoryBytes: 0,
      isSilent: false,
      isStopping: false,
      hasIndex: true,
      clock: { aheadMs: 0, marginMs: 1 },
      hears: names,
      diskFreeBytes: 2 ** 40,
      engines: [nats],
      warnings: [],
      ...changes[name],
    })),
  );
}

const problemsOf = (changes: Parameters<typeof fleet>[0]) =>
  fleet(changes).problems.map(({ level, title }) => `${level}: ${title}`);

test("a healthy fleet has no problems, and each engine once with its slowest answer", () => {
  const { problems, engines } = fleet({ live: { engines: [{ ...nats, latencyMs: 7 }] } });
  assert.deepEqual([problems, engines], [[], [{ ...nats, latencyMs: 7, failingNodes: [] }]]);
});

test("a crashed node is a warning, unless it was the last of its role, and what it said last no longer counts", () => {
  const crashed = { isSilent: true, version: "0.1.0", engines: [{ ...nats, problem: "refused" }] };
  assert.deepEqual(problemsOf({ live: crashed }), ["warn: live isn't responding"]);
  assert.deepEqual(problemsOf({ worker: crashed }), [
    "error: No worker node is running",
    "warn: worker isn't responding",
  ]);
});

test("an engine that is down is one problem, and a node on another bus is found although nothing fails", () => {
  const cutOff = { hears: null, engines: [{ ...nats, problem: "connection refused" }] };
  assert.deepEqual(problemsOf({ web: cutOff, live: cutOff }), [
    "error: web and live can't use NATS at bus:4222",
  ]);
  assert.deepEqual(problemsOf({ live: { hears: ["live"] } }), [
    "error: live gets no messages from web and worker",
  ]);
});

test("the wrong clock is named, also if it's the database's", () => {
  const off = (aheadMs: number) => ({ clock: { aheadMs, marginMs: 1 } });
  assert.deepEqual(problemsOf({ web: off(1_500) }), []);
  assert.deepEqual(problemsOf({ web: off(-90_000) }), ["error: The clock of web is 90 seconds slow"]);
  assert.deepEqual(problemsOf({ web: off(-9_000), live: off(-9_000), worker: off(-9_000) }), [
    "warn: The clock of the database is 9 seconds fast",
  ]);
  assert.deepEqual(problemsOf({ web: off(9_000), live: off(9_000) }), [
    "warn: The clocks are 9 seconds apart",
  ]);
});

test("nodes of two releases are listed by version", () => {
  const [problem] = fleet({ web: { version: "0.4.0" } }).problems;
  assert.match(problem?.advice ?? "", /0\.4\.0 on web; 0\.3\.0 on live and worker/);
});
