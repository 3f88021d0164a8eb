import assert from "node:assert/strict";
import test from "node:test";
import { Unavailable } from "#engines/errors.ts";
import { clusterFigures } from "./figures.ts";

const disk = { freeBytes: 512 };

test("only a node that is running can be too slow", async () => {
  const node = { isReachable: true, behindMs: 3_000, clockOffMs: 0 };
  const nodes = [node, { ...node, isReachable: false, behindMs: 141_000 }];
  const output = { nodes, concerns: [], answeredBy: null };
  const figures = await clusterFigures({ callAs: async () => ({ output, replayed: false }) as never }, disk);
  assert.equal(figures.cluster_follower_behind_seconds_max, 3);
  assert.equal(figures.cluster_nodes_unreachable, 1);
});

test("a wrong clock and free disk space have metrics", async () => {
  const nodes = [{ id: "a", isReachable: true, behindMs: 0, clockOffMs: 3_600_000 }];
  const output = { nodes, concerns: [{ kind: "clock_ahead", durationMs: 3_600_000 }], answeredBy: "a" };
  assert.partialDeepStrictEqual(
    await clusterFigures({ callAs: async () => ({ output, replayed: false }) as never }, disk),
    { disk_free_bytes: 512, cluster_clock_ahead_seconds: 3_600, cluster_clocks_apart_seconds: 3_600 },
  );
});

test("a node that answers no reads still tells its free disk space", async () => {
  const refusing = (error: Error) => ({ callAs: () => Promise.reject(error) });
  assert.deepEqual(await clusterFigures(refusing(new Unavailable("This node rebuilds its data.")), disk), {
    disk_free_bytes: 512,
  });
  await assert.rejects(clusterFigures(refusing(new Error("a bug")), disk), /a bug/);
});
