/** A node that can't give current answers says so, and the load balancer uses another one. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ManualClock } from "#base/clock.ts";
import { Unavailable } from "#engines/errors.ts";
import type { Store } from "#engines/store/port.ts";
import type { ClusterView } from "#engines/store/replica/cluster.ts";
import { createReadiness } from "./readiness.ts";

const applied = 50;

async function readinessOf(now: {
  readonly trouble: string | null;
  readonly leaderId: string | null;
  readonly others: number;
}) {
  const view = { selfId: "b", nodes: [{ id: "a" }, { id: "b" }], rebuilding: null };
  const readiness = createReadiness({
    store: {
      read: async () => ({ value: null }),
      status: () => ({ readOnlyBecause: now.trouble }),
    } as unknown as Store,
    cluster: {
      // A node only knows what it has received.
      view: () => ({ ...view, commitIndex: applied, appliedIndex: applied }) as unknown as ClusterView,
    },
    leadership: {
      leaderId: now.leaderId,
      leaderlessSince: null,
      changed: async () => {},
      onChange: () => () => {},
    },
    reports: () => new Map([["a", { appliedIndex: now.others }]]),
    clock: new ManualClock(),
  });
  await readiness.arrived(1);
  return readiness;
}

test("a node whose disk is full answers until the others have newer data", async () => {
  const current = await readinessOf({ trouble: "the disk is full", leaderId: "a", others: applied });
  assert.equal(current.unready(), null);
  const old = await readinessOf({ trouble: "the disk is full", leaderId: "a", others: applied + 7 });
  assert.match(old.unready() ?? "", /7 entries behind .*the disk is full/);
  assert.throws(() => old.demandReadable(), Unavailable);
});

test("while the nodes choose a leader, all of them answer", async () => {
  const readiness = await readinessOf({ trouble: "there is no leader", leaderId: null, others: applied + 7 });
  assert.equal(readiness.unready(), null);
  readiness.demandReadable();
});
