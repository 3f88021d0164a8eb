/** Nodes with the same master key form a cluster without tokens, with real sockets. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { present } from "#base/assert.ts";
import { freePorts } from "#base/free-ports.ts";
import { type Node, openNode } from "../compose.ts";
import { type Config, readConfig } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { withoutModel } from "../testing/environment.ts";
import { findCluster } from "./find-cluster.ts";
import { isJoinProof, joinProof } from "./key-proof.ts";

const limit = { timeout: 120_000 };
const running = new Map<number, Node>();
const system = { kind: "system", name: "test" } as const;
let folder = "";
let ports: number[] = [];

before(async () => {
  folder = await mkdtemp(join(tmpdir(), "lyceum-peers-"));
  ports = await freePorts(4);
});
after(async () => {
  for (const number of [...running.keys()]) await stop(number);
  await rm(folder, { recursive: true, force: true });
});

const addressOf = (number: number) => `127.0.0.1:${ports[number]}`;

function configOf(number: number, more: Readonly<Record<string, string>> = {}): Config {
  const flags = {
    data: join(folder, `node-${number}`),
    "master-key": join(folder, "master.key"),
    "node-name": `node-${number}`,
    "peer-port": String(ports[number]),
    peers: [0, 1, 2].map(addressOf).join(),
    ...more,
  };
  return readConfig({ flags, environment: withoutModel, file: null }).config;
}

/** Starts a node as `lyceum serve` does. `waiting` resolves with the first reason why it has to wait. */
function start(number: number, config = configOf(number)) {
  const waiting = Promise.withResolvers<string>();
  const found = findCluster(config, {
    retryMs: 200,
    log: (_level, _message, facts) => waiting.resolve(String(facts?.reason)),
  });
  const started = found.then(async () => {
    const node = await openNode({ config, log: () => {}, webRoot: null });
    node.start();
    running.set(number, node);
  });
  return { waiting: waiting.promise, started };
}

async function stop(number: number): Promise<void> {
  await running.get(number)?.close();
  running.delete(number);
}

const viewAt = (number: number) => present(running.get(number)?.kernel.store.cluster, "a cluster").view();
const callAt = (number: number, operation: string, input: Record<string, string | boolean>) =>
  present(running.get(number), "a node").kernel.callAs(system, operation, input);

async function untilAllVote(): Promise<void> {
  const seesThreeVoters = (number: number) => {
    const { nodes, selfId, leaderId } = viewAt(number);
    const voters = nodes.filter(({ role }) => role === "voter");
    return leaderId !== null && voters.length === 3 && voters.some(({ id }) => id === selfId);
  };
  while (![0, 1, 2].every(seesThreeVoters)) await sleep(50);
}

test("the first node creates the cluster once all nodes are there, and the others join", limit, async () => {
  const first = start(0);
  assert.match(await first.waiting, /needs all its nodes running/);
  const second = start(1);
  assert.match(await second.waiting, /creates one once all nodes are running/);
  assert.ok(!existsSync(dataPathsOf(configOf(0)).store));
  await Promise.all([first.started, second.started, start(2).started]);
  await untilAllVote();
  assert.equal(new Set([0, 1, 2].map((number) => viewAt(number).clusterId)).size, 1);
});

test("a node with another master key is refused", limit, async () => {
  const peers = [0, 1, 2, 3].map(addressOf).join();
  const stranger = start(3, configOf(3, { peers, "master-key": join(folder, "other.key") }));
  await assert.rejects(stranger.started, /another master key than the cluster/);
  assert.equal(viewAt(0).nodes.length, 3);
});

test("a first node that has lost its disk waits for the others, and replaces itself", limit, async () => {
  await callAt(0, "cluster.writeProbe", { key: "k", value: "kept" });
  const earlier = viewAt(0);
  for (const number of [0, 1, 2]) await stop(number);
  await rm(configOf(0).data, { recursive: true });

  const first = start(0);
  assert.match(await first.waiting, /needs all its nodes running/);
  await Promise.all([first.started, start(1).started, start(2).started]);
  await untilAllVote();
  const { clusterId, nodes } = viewAt(0);
  assert.equal(clusterId, earlier.clusterId);
  assert.deepEqual(nodes.map(({ about }) => about.name).sort(), ["node-0", "node-1", "node-2"]);
  assert.ok(!nodes.some(({ id }) => id === earlier.selfId));
  const { output } = await callAt(0, "cluster.readProbe", { key: "k", strong: true });
  assert.equal((output as { value: string }).value, "kept");
});

test("a list without this node, or a school on any node but the first, is refused", async () => {
  await assert.rejects(start(3).started, /must include this node's own peer address/);
  const config = configOf(3, { peers: [0, 3].map(addressOf).join() });
  await mkdir(dataPathsOf(config).store, { recursive: true });
  await assert.rejects(start(3, config).started, /already contains a school/);
});

test("a proof that was sent to an impostor doesn't work at the cluster, or for another machine", () => {
  const key = randomBytes(32);
  const claim = { fingerprint: "of the cluster", name: "a", peerAddress: "a:1" };
  assert.ok(isJoinProof(joinProof(key, claim), key, claim));
  for (const other of [{ fingerprint: "of an impostor" }, { name: "b" }, { peerAddress: "b:1" }])
    assert.ok(!isJoinProof(joinProof(key, { ...claim, ...other }), key, claim));
});
