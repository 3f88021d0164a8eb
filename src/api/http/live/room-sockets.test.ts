/** Rooms through a real transport. */
import assert from "node:assert/strict";
import { on, once } from "node:events";
import { type TestContext, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { type ClientOptions, WebSocket } from "ws";
import { ManualClock } from "#base/clock.ts";
import { seededRandom } from "#base/random.ts";
import type { Room } from "#kernel/declare/room.ts";
import { wrongCodes } from "#kernel/rooms/guesses.ts";
import { type RoomMessage, roomRequestLimits } from "#kernel/rooms/protocol.ts";
import { connectMember } from "#kernel/rooms/testing/members.ts";
import { pollRoom, pollSlice } from "#kernel/rooms/testing/poll-slice.ts";
import { actorAuthenticator, openTestKernel, personToken } from "#kernel/testing.ts";
import { createHttpTransport, type HttpSettings } from "../server.ts";
import { heartbeatMs, heartbeatsPerPing } from "./clients.ts";
import { roomsPath } from "./room-sockets.ts";

const hello = { type: "hello", room: pollRoom.name, code: "1234" };

async function openTransport(t: TestContext, settings: Partial<HttpSettings> = {}) {
  const roundTripsMs: number[] = [];
  const room: Room = {
    ...pollRoom,
    step(state, input, context) {
      if ("roundTripMs" in input) roundTripsMs.push(input.roundTripMs);
      pollRoom.step(state, input, context);
    },
  };
  const {
    kernel,
    must,
    close,
    clock: kernelClock,
  } = await openTestKernel({
    slices: [{ ...pollSlice, rooms: [room] }],
    authenticator: () => ({
      ...actorAuthenticator,
      verify: (name, now) => actorAuthenticator.verify(personToken(name, "student"), now),
    }),
  });
  await must("host", "polls.createPoll", { code: "1234", seconds: 3_600 });
  const clock = new ManualClock();
  const transport = await createHttpTransport({
    kernel,
    clock,
    log: () => {},
    random: seededRandom(1),
    webRoot: null,
    version: "0",
    sessions: { opens: [], ends: [], anonymous: [] },
    settings: { host: "127.0.0.1", port: 0, publicUrl: null, tls: null, trustedProxies: [], ...settings },
  });
  const { url } = await transport.listen();
  t.after(async () => {
    const ticking = setInterval(() => clock.advance(1_000), 10);
    await transport.close();
    clearInterval(ticking);
    await close();
  });
  async function connect(options: ClientOptions = {}) {
    const socket = new WebSocket(url + roomsPath, options);
    const messages = on(socket, "message", { signal: AbortSignal.timeout(20_000) });
    await once(socket, "open");
    /** Checks the next message, apart from heartbeats. */
    async function gets(part: Partial<RoomMessage>): Promise<void> {
      const message = JSON.parse(String((await messages.next()).value?.[0]));
      if (message.type === "heartbeat") return gets(part);
      assert.partialDeepStrictEqual(message, part);
    }
    return { socket, gets, send: (request: object) => socket.send(JSON.stringify(request)) };
  }
  async function join(options?: ClientOptions) {
    const client = await connect(options);
    client.send(hello);
    await client.gets({ type: "welcome" });
    await client.gets({ type: "update", view: { result: null }, me: { votes: 0 } });
    return client;
  }
  const connections = () => kernel.rooms.figures().room_connections;
  return { url, transport, kernel, clock, kernelClock, connect, join, connections, roundTripsMs };
}

test("frames of every length carry the shared and the personal part, and a stopping transport says when to return", async (t) => {
  const { join, transport } = await openTransport(t);
  const [ada, bob] = [await join(), await join()];
  for (const text of ["é", "😀".repeat(100)]) {
    ada.send({ type: "send", id: text.slice(0, 2), name: "typing", data: { text } });
    await ada.gets({ events: [text], acks: [{ id: text.slice(0, 2) }] });
    await bob.gets({ events: [text] });
  }
  void transport.close();
  await bob.gets({ type: "end", code: "unavailable" });
});

test("a session's cookie only counts from the school's own pages", async (t) => {
  const { connect, url } = await openTransport(t);
  const headers = { cookie: "lyceum-session=ada" };
  await assert.rejects(connect({ headers, origin: "https://elsewhere.example" }), /403/);
  await assert.rejects(connect({ headers: { authorization: "Basic x" } }), /401/);
  const page = await connect({ headers, origin: url });
  page.send(hello);
  await page.gets({ type: "welcome", memberId: "ada", token: null });
  assert.equal((await fetch(url + roomsPath)).status, 426);
});

test("giant frames, invalid JSON and requests out of order end the connection", async (t) => {
  const { connect, join } = await openTransport(t);
  const { socket } = await join();
  socket.on("error", () => {});
  socket.send("x".repeat(roomRequestLimits.bytesMax + 1));
  await once(socket, "close");
  for (const text of ["{", "null", '{"type":"ping"}', JSON.stringify({ ...hello, now: 1 })]) {
    const client = await connect();
    client.socket.send(text);
    await client.gets({ type: "end", code: "invalid_input", retryAfterMs: null });
  }
});

test("clients that never say hello, or stop reading, are dropped", async (t) => {
  const { connect, join, clock, kernelClock, connections } = await openTransport(t);
  const [silent, stalled] = [await connect(), await join()];
  stalled.socket.pause();
  kernelClock.advance(heartbeatMs);
  clock.advance(heartbeatMs);
  await silent.gets({ type: "end", code: "timeout" });
  clock.advance(2 * heartbeatsPerPing * heartbeatMs);
  while (connections() !== 0) await sleep(5);
  stalled.socket.terminate();
});

test("the round trip is measured by the server, the shortest counts, and a slow hello can't claim more than a second", async (t) => {
  const { connect, clock, kernelClock, roundTripsMs } = await openTransport(t);
  const client = await connect({ autoPong: false });
  kernelClock.advance(4_000);
  client.send(hello);
  await client.gets({ type: "welcome" });
  await client.gets({ type: "update" });
  client.socket.pong();
  client.send({ type: "send", id: "1", name: "vote", data: {} });
  await client.gets({ acks: [{ id: "1" }] });
  clock.advance(heartbeatMs / 100 + 80);
  client.socket.pong();
  client.send({ type: "send", id: "2", name: "vote", data: {} });
  await client.gets({ acks: [{ id: "2" }] });
  assert.deepEqual(roundTripsMs, [1_000, 80]);
});

test("wrong codes count for the address that a trusted proxy names, and for no other that a client claims", async (t) => {
  for (const [trustedProxies, expected] of [
    [["127.0.0.1"], "rate_limited"],
    [[], "wrong_code"],
  ] as const) {
    const { connect, kernel } = await openTransport(t, { trustedProxies });
    for (let count = 0; count < wrongCodes.burst; count++)
      await connectMember(kernel, { room: hello.room, code: "0" }, null, "203.0.113.9");
    const client = await connect({ headers: { "x-forwarded-for": "203.0.113.9" } });
    client.send({ ...hello, code: "0" });
    await client.gets({ type: "end", code: expected });
  }
});
