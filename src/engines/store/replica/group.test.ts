/** The driver on a disk that can be delayed, with handwritten messages from the other nodes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ManualClock } from "#base/clock.ts";
import { seededRandom } from "#base/random.ts";
import { NotLeader } from "#engines/errors.ts";
import type { Message, SnapshotId } from "#raft/message.ts";
import { DurableLog } from "../log/durable-log.ts";
import { SimulatedDisk } from "../log/simulated-disk.ts";
import { Group } from "./group.ts";
import type { Machine } from "./machine.ts";
import { memberOf } from "./testing/test-cluster.ts";
import type { Transport, TransportHandler } from "./transport.ts";

const configuration = { index: 0, configuration: { members: ["a", "b", "c"].map(memberOf) } };

/** Lets everything run that is ready. */
async function settled(): Promise<void> {
  for (let turn = 0; turn < 10; turn++) await new Promise((resolve) => setImmediate(resolve));
}

async function driven() {
  const clock = new ManualClock();
  const held = { sync: null as Promise<void> | null };
  const disk = new SimulatedDisk({ random: seededRandom(1), delay: async () => held.sync ?? undefined });
  const log = await DurableLog.open({
    folder: "/log",
    storeId: "c".repeat(32),
    startAfter: { index: 0, term: 0 },
    segmentBytes: 1 << 16,
    entryBytesMax: 1 << 16,
    files: disk.mount(),
  });
  const sent: Message[] = [];
  let handler: TransportHandler | null = null;
  const transport: Transport = {
    start: async (given) => {
      handler = given;
    },
    setPeers: () => undefined,
    send: (message) => sent.push(message),
    sendSnapshot: () => Promise.reject(new Error("nobody needs one here")),
    links: () => new Map(),
    close: () => Promise.resolve(),
  };
  const state = {
    position: 0,
    install: (_snapshot: SnapshotId): void => assert.fail("nobody sends a snapshot here"),
  };
  const machine: Machine = {
    wake: () => undefined,
    get position() {
      return state.position;
    },
    configuration,
    install: async (snapshot) => state.install(snapshot),
    sendSnapshot: () => undefined,
    diskFailed: assert.fail,
    broken: assert.fail,
  };
  const group = new Group({
    id: "a",
    disk: log,
    machine,
    transport,
    clock,
    report: () => undefined,
    draw: () => 0,
    timing: { tickMs: 10, heartbeatTicks: 2, electionTicks: 10 },
    unappliedMax: 5,
    snapshots: { snapshotOffset: () => Promise.resolve(0), receiveSnapshot: () => Promise.resolve() },
    facts: () => ({ schemaKnown: 1, version: "test" }),
    nextTurn: () => new Promise((resolve) => setImmediate(resolve)),
  });
  await group.join(() => undefined);
  const deliver = async (...messages: Message[]) => {
    assert.ok(handler);
    for (const message of messages) handler.message(message);
    await settled();
  };
  const tick = async () => {
    clock.advance(10);
    await settled();
  };
  /** Lets node b vote for this one until it leads. Returns the term. */
  const elect = async () => {
    const isAsked = (isPreVote: boolean) =>
      sent.findLast((message) => message.type === "vote-request" && message.isPreVote === isPreVote);
    sent.length = 0;
    for (const isPreVote of [true, false]) {
      while (isAsked(isPreVote) === undefined) await tick();
      const term = isAsked(isPreVote)?.term ?? 0;
      const vote = { type: "vote-reply", from: "b", to: "a", term, isPreVote, granted: true } as const;
      await deliver(vote);
    }
    assert.equal(group.leadership.isLeader, true);
    return group.status.term;
  };
  return { group, log, state, sent, held, deliver, tick, elect };
}

test("what was worked out while this node led in one term is not proposed in a later one", async () => {
  const { group, log, deliver, elect } = await driven();
  const before = await elect();
  await deliver({ type: "heartbeat", from: "c", to: "a", term: before + 1, commitIndex: 0, round: 1 });
  const now = await elect();
  const proposal = { kind: "changeset" as const, schemaVersion: 1, payload: new Uint8Array(8) };
  const { last } = log;
  // Another leader's entries may be between the state that this proposal is based on and this term.
  await assert.rejects(group.propose(proposal, before), NotLeader);
  await settled();
  assert.deepEqual(log.last, last);
  void group.propose(proposal, now).catch(() => undefined);
  await settled();
  assert.equal(log.last.index, last.index + 1);
  await group.close();
  await log.close();
});

test("a follower saves one batch at a time, even if the answer to one read starts the next", async () => {
  const { group, log, held, deliver } = await driven();
  const envelope = { from: "b", to: "a", term: 1 };
  const append = (index: number): Message => ({
    ...envelope,
    type: "append-request",
    previous: { index: index - 1, term: index === 1 ? 0 : 1 },
    entries: [{ index, term: 1, kind: "noop", schemaVersion: 0, payload: new Uint8Array() }],
    commitIndex: 1,
  });
  const answer = (context: number): Message => ({ ...envelope, type: "read-index-reply", context, index: 1 });
  await deliver(append(1));
  const reads = Promise.all([group.confirmedIndex(), group.confirmedIndex()]);
  await settled();
  const sync = Promise.withResolvers<void>();
  held.sync = sync.promise;
  // A busy node finds several messages waiting in its socket.
  await deliver(answer(1), append(2));
  await deliver(answer(2), append(3));
  sync.resolve();
  await settled();
  assert.deepEqual(await reads, [1, 1]);
  assert.equal(log.last.index, 3);
  await group.close();
  await log.close();
});

test("a log begins anew behind a snapshot only once that is in force, for power may fail in between", async () => {
  const { group, log, state } = await driven();
  const started: number[] = [];
  state.install = ({ index }) => {
    started.push(log.start.index);
    state.position = index;
  };
  const snapshot = {
    index: 50,
    term: 1,
    configuration: { index: 0, members: configuration.configuration.members },
  };
  await group.snapshotReceived({ type: "snapshot-offer", from: "b", to: "a", term: 1, snapshot });
  assert.deepEqual(started, [0]);
  assert.equal(log.start.index, 50);
  await group.close();
  await log.close();
});

test("a node that has much to apply stands for no election until it is nearly there, not even when told to", async () => {
  const { group, log, state, sent, deliver, tick } = await driven();
  const envelope = { from: "b", to: "a", term: 1 };
  const entries = Array.from({ length: 20 }, (_each, place) => ({
    index: place + 1,
    term: 1,
    kind: "changeset" as const,
    schemaVersion: 1,
    payload: new Uint8Array(8),
  }));
  const previous = { index: 0, term: 0 };
  await deliver({ type: "append-request", ...envelope, previous, entries, commitIndex: 20 });
  assert.equal(group.commitIndex, 20);
  for (let passed = 0; passed < 50; passed++) await tick();
  await deliver({ type: "timeout-now", ...envelope });
  const asksForVotes = () => sent.some(({ type }) => type === "vote-request");
  assert.equal(asksForVotes(), false);
  state.position = 15;
  for (let passed = 0; passed < 50 && !asksForVotes(); passed++) await tick();
  assert.equal(asksForVotes(), true);
  await group.close();
  await log.close();
});

test("a leader takes no commands before the end of the last term has reached its state, however busy its disk is", async () => {
  const { group, log, held, deliver, tick, elect } = await driven();
  const term = await elect();
  assert.equal(log.last.index, 1, "the beginning of its term");
  assert.equal(group.mayPropose, false);

  const sync = Promise.withResolvers<void>();
  held.sync = sync.promise;
  const proposal = { kind: "changeset" as const, schemaVersion: 1, payload: new Uint8Array(8) };
  const committed = group.propose(proposal, term);
  await settled();
  await deliver({ type: "append-reply", from: "b", to: "a", term, matchIndex: 1, rejected: null });
  await tick();
  assert.equal(group.status.hasCommittedInTerm, true, "the core knows it");
  assert.equal(group.commitIndex, 0, "nobody was told");
  assert.equal(group.mayPropose, false);

  held.sync = null;
  sync.resolve();
  await settled();
  assert.equal(group.commitIndex, 1);
  assert.equal(group.mayPropose, true);
  await deliver({ type: "append-reply", from: "b", to: "a", term, matchIndex: 2, rejected: null });
  assert.deepEqual(await committed, { index: 2, term });
  await group.close();
  await log.close();
});
