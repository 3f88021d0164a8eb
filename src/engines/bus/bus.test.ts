import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { test } from "node:test";
import { inspect } from "node:util";
import { ManualClock } from "#base/clock.ts";
import { seededRandom } from "#base/random.ts";
import { MemoryPeers } from "../peer/testing/memory-peers.ts";
import { openBrokerBus } from "./broker.ts";
import { createFrames } from "./frames.ts";
import type { Envelope } from "./memory.ts";
import { natsBroker } from "./nats.ts";
import { createPeerBus } from "./peers.ts";
import { redisBroker } from "./redis.ts";
import { checkBusContract } from "./testing/contract.ts";

test("the bus of a Raft cluster keeps the contract", async () => {
  const peers = new MemoryPeers();
  const open = (id: string) => createPeerBus(id, peers.of(id), () => ["a", "b", "c"]);
  await checkBusContract([open("a"), open("b"), open("c")]);
});

const random = seededRandom(1);
const secret = random.bytes(32);
const long = (from: string): Envelope[] => [[from, "c/x", "a secret ".repeat(70_000)]];

test("long messages of two senders can be interleaved, and one with a lost frame is dropped whole", () => {
  const open = () => createFrames(secret, random);
  const [a, b, c] = [open(), open(), open()];
  const fromB = b.encode(long("b/x"));
  const mixed = a.encode(long("a/x")).flatMap((frame, index) => [frame, ...fromB.slice(index, index + 1)]);
  assert.deepEqual(mixed.flatMap(c.decode), [...long("a/x"), ...long("b/x")]);

  const withGap = a.encode(long("a/x")).toSpliced(1, 1);
  assert.deepEqual([...withGap, ...a.encode(long("a/y"))].flatMap(c.decode), long("a/y"));
});

test("others on the same broker can't read, change or forge messages", () => {
  const [sender, receiver] = [createFrames(secret, random), createFrames(secret, random)];
  const stranger = createFrames(random.bytes(32), random);
  const message: Envelope[] = [["a/x", "b/x", "a secret"]];
  const frame = Buffer.concat(sender.encode(message));
  assert.ok(!frame.includes("a secret"));
  assert.deepEqual(stranger.decode(frame), []);
  assert.deepEqual(stranger.encode(message).flatMap(receiver.decode), []);
  for (let at = 0; at < frame.length; at++) {
    assert.deepEqual(receiver.decode(frame.map((byte, index) => (index === at ? byte ^ 1 : byte))), []);
    assert.deepEqual(receiver.decode(frame.subarray(0, at)), []);
  }
  assert.deepEqual(receiver.decode(frame), message);
});

test("the error from a full Valkey server doesn't contain the password", async () => {
  await using server = createServer((socket) => {
    socket.on("error", () => {}).on("data", () => socket.write("-ERR max number of clients reached\r\n"));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const broker = redisBroker(`redis://lyceum:hunter22@127.0.0.1:${(server.address() as AddressInfo).port}`);
  await assert.rejects(broker.connect({ channels: ["all"], onFrame() {} }), (error) => {
    assert.match(String(error), /max number of clients/);
    assert.doesNotMatch(inspect(error, { depth: null }), /hunter22/);
    return true;
  });
});

// The client sends the first ping itself, to connect.
for (const [action, answeredPings] of [
  ["opens", 1],
  ["closes", 2],
] as const)
  test(`the bus ${action} without waiting for a NATS server that has just hung up`, {
    timeout: 10_000,
  }, async () => {
    let pings = 0;
    await using server = createServer((socket) => {
      socket.on("error", () => {}).write('INFO {"proto":1,"version":"2.10.0"}\r\n');
      socket.on("data", (data) => {
        if (!data.includes("PING")) return;
        if (++pings > answeredPings) socket.destroy();
        else socket.write("PONG\r\n");
      });
    });
    await once(server.unref().listen(0, "127.0.0.1"), "listening");
    const broker = natsBroker(`nats://127.0.0.1:${(server.address() as AddressInfo).port}`);
    const bus = await openBrokerBus({ broker, secret, clock: new ManualClock(), random, onError() {} });
    await bus.close();
    assert.equal(pings, answeredPings + 1);
  });
