/** Rooms on one node, on both engines. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from "@opentelemetry/sdk-trace";
import { type Store, tablesOf } from "#engines/store/port.ts";
import { eachEngine, onSqlite } from "#engines/store/testing/each-engine.ts";
import { traceWith } from "#engines/telemetry/spans.ts";
import { tracerOn } from "#engines/telemetry/tracer.ts";
import { Refusal } from "../declare/errors.ts";
import type { Room } from "../declare/room.ts";
import { migrationsOf } from "../tables.ts";
import { actorAuthenticator, openTestKernel, personToken, tokenOf } from "../testing.ts";
import { guestTokenLifetimeMs } from "./admission.ts";
import { wrongCodes } from "./guesses.ts";
import { type RoomTables, trimRooms } from "./leases.ts";
import { memberConnectionsMax } from "./machine.ts";
import { idleMsMax, recoveryMs, restMs } from "./owned-room.ts";
import { personConnectionsMax } from "./rights.ts";
import { requestRate } from "./shares.ts";
import { connectMember, restartRooms, TestMember } from "./testing/members.ts";
import { pollRoom, pollSlice } from "./testing/poll-slice.ts";

const room = pollRoom.name;
const host = personToken("host", "instructor");
const ada = personToken("ada", "student");
const migrations = migrationsOf([pollSlice]);

async function openPoll(t: TestContext, store?: Store, changes: Partial<Room> = {}) {
  const test = await openTestKernel({
    slices: [{ ...pollSlice, rooms: [{ ...pollRoom, ...changes }] }],
    ...(store && { store }),
    // Sessions end with the first row of a table that rooms don't use.
    authenticator: () => ({
      ...actorAuthenticator,
      async actorOf(database, claims, now) {
        const rows = await tablesOf<{ audit_entries: { operation: string } }>(database)
          .selectFrom("audit_entries")
          .select("operation")
          .execute();
        if (rows.filter(({ operation }) => operation === "polls.createPoll").length > 2)
          throw new Refusal("unauthenticated", "Signed out.");
        return actorAuthenticator.actorOf(database, claims, now);
      },
    }),
  });
  t.after(() => test.close());
  const { kernel, clock } = test;
  const create = async (code: string) =>
    (await test.must<{ id: string }>(host, "polls.createPoll", { code, seconds: 20 })).id;
  const id = await create("1234");
  return {
    ...test,
    id,
    create,
    as: (session: string, after?: string) =>
      connectMember(kernel, { room, id, ...(after && { after }) }, session),
    guest: (code = "1234", address?: string) => connectMember(kernel, { room, code }, null, address),
    async pass(ms: number) {
      clock.advance(ms);
      await kernel.rooms.settle();
    },
    async count(table: keyof RoomTables | "poll_votes") {
      const rows = await kernel.store.read((database) =>
        tablesOf<Record<string, object>>(database).selectFrom(table).selectAll().execute(),
      );
      return rows.value.length;
    },
  };
}

test("a saved batch has a trace, which names neither the room nor its members", async (t) => {
  const exporter = new InMemorySpanExporter();
  const provider = new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] });
  traceWith(tracerOn(provider.getTracer("test")));
  t.after(() => traceWith(null));
  const { guest } = await openPoll(t);
  await (await guest()).send("vote", {}, "first");
  await provider.forceFlush();
  const batch = exporter.getFinishedSpans().findLast(({ name }) => name === `room ${room}`);
  assert.deepEqual(batch?.attributes, { "lyceum.room.changes": 1, "lyceum.room.members": 1 });
  const inTrace = exporter
    .getFinishedSpans()
    .filter((span) => span.spanContext().traceId === batch?.spanContext().traceId);
  assert.deepEqual(
    inTrace.map(({ name }) => name),
    ["raft.replicate", "store.write", `room ${room}`],
  );
});

eachEngine("rooms", (engine) => {
  test("a message is saved before it's acknowledged, and only once, also after the state was lost", async (t) => {
    const { as, guest, count, kernel } = await openPoll(t, await engine.open(t, { migrations }));
    const [teacher, player] = [await as(host), await guest()];
    assert.equal(await player.send("vote", {}, "first"), null);
    assert.equal(await count("poll_votes"), 1);
    assert.deepEqual([teacher.me, player.me], [{ total: 1, present: 2 }, { votes: 1 }]);

    assert.equal(await player.send("vote", {}, "first"), null);
    await restartRooms(kernel);
    assert.equal(await player.send("vote", {}, "first"), null);
    assert.equal(await teacher.send("vote", {}, "first"), null);
    assert.deepEqual([teacher.me, player.me], [{ total: 2, present: 2 }, { votes: 1 }]);
    assert.equal(await count("poll_votes"), 2);
  });

  test("an operation can change a room, and close it", async (t) => {
    const { as, must, id } = await openPoll(t, await engine.open(t, { migrations }));
    const player = await as(ada);
    await player.send("vote");
    await must(host, "polls.clearPoll", { id, deletesPoll: false });
    await player.send("vote");
    assert.deepEqual(player.me, { votes: 1 });
    await must(host, "polls.clearPoll", { id, deletesPoll: true });
    await player.until(() => false);
    assert.equal(player.ended?.code, "closed");
  });

  test("an empty room is unloaded, and its lease and idempotency records are deleted later", async (t) => {
    const { as, pass, count, kernel, clock } = await openPoll(t, await engine.open(t, { migrations }));
    const player = await as(ada);
    await player.send("vote");
    player.close();
    await pass(0);
    await pass(idleMsMax);
    assert.equal(kernel.rooms.figures().rooms_owned, 0);
    const trim = (afterMs: number) =>
      kernel.store.write(({ database }) => trimRooms(database, clock.now() + afterMs, 10));
    await trim(0);
    assert.deepEqual([await count("room_idempotency_records"), await count("room_leases")], [1, 1]);
    await trim(8 * 24 * 3_600_000);
    assert.deepEqual([await count("room_idempotency_records"), await count("room_leases")], [0, 0]);
  });

  onSqlite().test("a person is put out when their session ends", async (t) => {
    const { as, create, pass } = await openPoll(t, await engine.open(t, { migrations }));
    const player = await as(ada);
    await create("2");
    await create("3");
    await pass(1_000);
    await player.until(() => false);
    assert.equal(player.ended?.code, "unauthenticated");
  });
});

test("timers come from the state, and wait for a moment after a takeover", async (t) => {
  const { as, pass, kernel } = await openPoll(t);
  const player = await as(ada);
  await pass(19_900);
  await restartRooms(kernel);
  await pass(recoveryMs - 1);
  assert.deepEqual(player.view, { result: null });
  assert.equal((await player.send("vote"))?.code, "too_late");
  await pass(1);
  assert.deepEqual(player.view, { result: 0 });
  await restartRooms(kernel);
  assert.deepEqual(player.view, { result: 0 });
});

test("in a large room, answers share commits, and no one hears of the answers of others", async (t) => {
  const { kernel, pass, count } = await openPoll(t);
  const players = Array.from({ length: 400 }, () => new TestMember(kernel, null, "192.0.2.1"));
  for (const { connection } of players) connection.receive({ type: "hello", room, code: "1234" });
  await Promise.all(players.map((player) => player.until(() => player.id !== "")));
  await pass(0);
  await pass(restMs);
  const acks: Promise<unknown>[] = [];
  for (const [index, player] of players.entries()) {
    acks.push(player.send("vote"));
    if (index % 10 === 9) await pass(25);
  }
  await pass(restMs);
  assert.deepEqual(new Set(await Promise.all(acks)), new Set([null]));
  assert.equal(await count("poll_votes"), 400);
  assert(Number(kernel.rooms.figures().room_commits_total) <= 5);
  // The welcome, the first view and the acknowledgement.
  assert.deepEqual(new Set(players.map(({ received }) => received.length)), new Set([3]));
});

test("a client that comes back gets the events that it missed, or is told of the gap", async (t) => {
  const { as, kernel, count } = await openPoll(t);
  const [teacher, first] = [await as(host), await as(ada)];
  await teacher.send("typing", { text: "a" });
  first.close();
  await teacher.send("typing", { text: "b" });
  const second = await as(ada, first.seq);
  await teacher.send("typing", { text: "c" });
  assert.deepEqual([first.events, second.events, second.hasGap], [["a"], ["b", "c"], false]);
  assert.equal(await count("room_idempotency_records"), 0);
  await restartRooms(kernel);
  assert.equal((await as(ada, second.seq)).hasGap, false);
  assert.equal((await as(ada, first.seq)).hasGap, true);
});

test("a guest's token brings them back to one room, for a day", async (t) => {
  const { guest, kernel, create, clock } = await openPoll(t);
  const first = await guest();
  await first.send("vote");
  const token = first.token ?? "";
  for (const hello of [{ token }, { token, code: "1234" }, { token, code: "gone" }])
    assert.deepEqual((await connectMember(kernel, { room, ...hello })).me, { votes: 1 });
  const other = await create("5678");
  assert.equal((await connectMember(kernel, { room, token, id: other })).ended?.code, "unauthenticated");
  assert.notEqual((await connectMember(kernel, { room, token, code: "5678" })).id, first.id);
  assert.equal((await connectMember(kernel, { room, token: `${token}x` })).ended?.code, "unauthenticated");
  clock.advance(guestTokenLifetimeMs);
  assert.equal((await connectMember(kernel, { room, token })).ended?.code, "unauthenticated");
});

test("the policy decides about people, and a code makes the others guests", async (t) => {
  const { as, kernel } = await openPoll(t);
  const outsider = personToken("outsider");
  assert.equal((await as(outsider)).ended?.code, "not_found");
  assert.equal((await connectMember(kernel, { room, code: "1234" }, ada)).id, "ada");
  assert.notEqual((await connectMember(kernel, { room, code: "1234" }, outsider)).token, null);
  const viewing = JSON.stringify({ ...JSON.parse(ada), view: { viewerId: "host", courseId: null } });
  assert.equal((await as(viewing)).ended?.code, "read_only_view");
});

test("guessing codes is slow, tells nothing, and doesn't keep the guesser's class out", async (t) => {
  const { guest, create, clock } = await openPoll(t);
  await create("5678");
  await guest("1234", "2001:db8::1");
  const guesses = await Promise.all(
    Array.from({ length: wrongCodes.burst + 20 }, (_, index) => guest(`x${index}`, `2001:db8::${index + 2}`)),
  );
  assert.equal(guesses.filter(({ ended }) => ended?.code === "wrong_code").length, wrongCodes.burst);
  assert.deepEqual((await guest("5678", "2001:db8::1")).ended, guesses.at(-1)?.ended);
  assert.equal((await guest("1234", "2001:db8::1")).ended, null);
  assert.equal((await guest("5678", "2001:db8:1::1")).ended, null);
  clock.advance(wrongCodes.everyMs);
  assert.equal((await guest("5678", "2001:db8::1")).ended, null);
});

test("a member with too many connections loses the oldest, and a kick ends them all", async (t) => {
  const { as } = await openPoll(t);
  const teacher = await as(host);
  const tabs: TestMember[] = [];
  for (let count = 0; count < memberConnectionsMax + 2; count++) tabs.push(await as(ada));
  assert.deepEqual(teacher.me, { total: 0, present: 2 });
  assert.equal((await tabs[5]?.send("kick", { memberId: "host" }))?.code, "forbidden");
  await teacher.send("kick", { memberId: "ada" });
  assert.deepEqual(
    tabs.map(({ ended }) => ended?.code),
    ["replaced", "replaced", ...Array(memberConnectionsMax).fill("kicked")],
  );
  assert.deepEqual(teacher.me, { total: 0, present: 1 });
});

test("invalid messages change nothing, and floods end the connection", async (t) => {
  const { as, pass, count } = await openPoll(t);
  const player = await as(ada);
  for (const name of ["timer", "connected", "constructor"])
    assert.equal((await player.send(name))?.code, "invalid_input");
  assert.equal((await player.send("vote", { receivedAt: 0 }))?.code, "invalid_input");
  assert.equal((await player.send("typing", { text: "\0" }))?.code, "invalid_input");
  assert.equal(await count("poll_votes"), 0);
  for (let sent = 0; sent < requestRate.burst; sent++) player.connection.receive({ type: "ping" });
  await pass(0);
  assert.equal(player.ended?.code, "rate_limited");
});

test("more sessions don't give a person more connections", async (t) => {
  const { as } = await openPoll(t);
  const sessions = Array.from({ length: personConnectionsMax + 5 }, (_, at) =>
    tokenOf({ kind: "person", personId: "ada", sessionId: `${at}`, roles: ["student"], scope: "full" }),
  );
  const members = await Promise.all(sessions.map((session) => as(session)));
  assert(members.some(({ ended }) => ended?.message.includes("too many rooms")));
});

test("a bug in a step or in saving only costs its sender's connection, and the state is loaded again", async (t) => {
  const { as, pass } = await openPoll(t, undefined, {
    step(state, input, context) {
      pollRoom.step(state, input, context);
      if (input.type === "vote" && input.member.id === "step") throw new Error("a bug");
    },
    async save(step, id, changes) {
      await pollRoom.save(step, id, changes);
      if (JSON.stringify(changes).includes('"save"')) throw new Error("a bug");
    },
  });
  const teacher = await as(host);
  for (const name of ["step", "save"]) {
    assert.equal((await (await as(personToken(name, "student"))).send("vote"))?.code, "bug");
    await pass(restMs);
    await teacher.send("typing", { text: "" });
    assert.deepEqual(teacher.me, { total: 0, present: 1 });
  }
});
