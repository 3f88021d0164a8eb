/** Live updates through a real transport, on both engines. */

import assert from "node:assert/strict";
import { on, once } from "node:events";
import { createConnection } from "node:net";
import { type TestContext, test } from "node:test";
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { WebSocket } from "ws";
import { z } from "zod";
import { ManualClock } from "#base/clock.ts";
import { seededRandom } from "#base/random.ts";
import { type Database, type Store, tablesOf } from "#engines/store/port.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { text } from "#kernel/declare/column.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { eventType } from "#kernel/declare/event.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { denyForbidden, type Policy, signedIn } from "#kernel/declare/policy.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { topic } from "#kernel/declare/topic.ts";
import { Check, Checks, restMsMin } from "#kernel/live/checks.ts";
import { sessionConnectionsMax } from "#kernel/live/live.ts";
import type { LiveMessage, LiveRequest } from "#kernel/live/protocol.ts";
import { sentAnswerLengthMax, watchInputLengthMax } from "#kernel/live/protocol.ts";
import { withoutHistory } from "#kernel/schema/difference.ts";
import { actorAuthenticator, openTestKernel, personToken } from "#kernel/testing.ts";
import { eventsOf } from "#shared/stream-events.ts";
import { createHttpTransport } from "../server.ts";
import { sendRaw } from "../test-transport.ts";
import { heartbeatMs, heartbeatsPerPing } from "./clients.ts";
import { livePath } from "./routes.ts";

const tables = declareTables({
  lines: table({ columns: { id: text, room_id: text, text: text }, key: ["id"], personal: [] }),
});
type Tables = RowsOf<typeof tables>;
const operation = operationFor<Tables>();
const said = eventType<{ roomId: string; text: string }>("line.said");
const hasLine = async (database: Database, id: string) =>
  (await tablesOf<Tables>(database).selectFrom("lines").select("id").where("id", "=", id).execute()).length >
  0;
const unlessLocked: Policy<unknown> = {
  claim: "anyone, unless there is a line with the id locked",
  decide: async (question) =>
    (await hasLine(question.database, "locked")) ? denyForbidden("Locked.") : signedIn.decide(question),
};
const list = operation({
  name: "chat.list",
  summary: "Lists the lines that aren't secret.",
  kind: "read",
  input: z.strictObject({ roomId: z.string() }),
  output: z.object({ texts: z.array(z.string()) }),
  policy: unlessLocked,
  async handle({ db, input }) {
    const rows = await db
      .selectFrom("lines")
      .select("text")
      .where("room_id", "=", input.roomId)
      .orderBy("id")
      .execute();
    return { texts: rows.map(({ text }) => text).filter((text) => text !== "secret") };
  },
});
const say = operation({
  name: "chat.say",
  summary: "Adds, changes or moves a line.",
  kind: "command",
  input: z.strictObject({ id: z.string(), roomId: z.string(), text: z.string() }),
  output: z.object({}),
  policy: signedIn,
  async handle({ tx, emit, input: { id, roomId, text } }) {
    const row = { id, room_id: roomId, text };
    await tx
      .insertInto("lines")
      .values(row)
      .onConflict((conflict) => conflict.column("id").doUpdateSet(row))
      .execute();
    emit(said, { roomId, text });
    return {};
  },
});
const chat: Slice = {
  name: "chat",
  grpcService: "ChatService",
  summary: "Lines in rooms.",
  operations: [list, say],
  topics: [topic({ name: "chat.room", key: "roomId", events: [said], read: list })],
  ...withoutHistory("chat", tables),
};
const ada = { authorization: "Bearer ada" };
const room = "chat.room/a";

async function openChat(t: TestContext, store?: Store) {
  const kernel = await openTestKernel({
    slices: [chat],
    ...(store && { store }),
    authenticator: () => ({
      // "ada", "ada+" and "ada++" are sessions of one person.
      verify: (token, now) =>
        actorAuthenticator.verify(
          token.replace(/\w+/, (name) => personToken(name)).replaceAll("+", " "),
          now,
        ),
      async actorOf(database, claims, now) {
        if (await hasLine(database, "signed out")) throw new Refusal("unauthenticated", "Signed out.");
        return actorAuthenticator.actorOf(database, claims, now);
      },
    }),
  });
  const clock = new ManualClock();
  const transport = await createHttpTransport({
    kernel: kernel.kernel,
    clock,
    log: () => {},
    random: seededRandom(1),
    webRoot: null,
    version: "0",
    sessions: { opens: [], ends: [], anonymous: [] },
    settings: { host: "127.0.0.1", port: 0, publicUrl: null, tls: null, trustedProxies: [] },
  });
  const { url } = await transport.listen();
  // Checks rest after each run. This ends their rest without the wait.
  const hurry = setInterval(() => kernel.clock.advance(restMsMin), 10);
  t.after(async () => {
    const ticking = setInterval(() => clock.advance(1_000), 10);
    await transport.close();
    clearInterval(ticking);
    // Closing waits for the checks that are running, so their clock goes on until then.
    await kernel.close();
    clearInterval(hurry);
  });
  return {
    url,
    transport,
    clock,
    kernel: kernel.kernel,
    figures: kernel.kernel.live.figures,
    say: (id: string, roomId: string, text = id) => kernel.must("bob", "chat.say", { id, roomId, text }),
    async watch(roomId: string) {
      const { headers } = await fetch(`${url}/api/v1/chat/list?roomId=${roomId}`, {
        method: "HEAD",
        headers: ada,
      });
      return { id: roomId, read: "chat.list", input: { roomId }, digest: headers.get("lyceum-digest") ?? "" };
    },
    async connect(first: LiveRequest, headers: Record<string, string> = ada, query = "") {
      const socket = new WebSocket(url + livePath + query, { headers });
      const messages = on(socket, "message", { signal: AbortSignal.timeout(10_000) });
      await once(socket, "open");
      const send = (request: object) => socket.send(JSON.stringify(request));
      send(first);
      /** Checks the next message, apart from heartbeats. */
      async function gets<const Part extends Partial<LiveMessage>>(part: Part): Promise<LiveMessage & Part> {
        const message = JSON.parse(String((await messages.next()).value?.[0]));
        if (message.type === "beat") return gets(part);
        assert.partialDeepStrictEqual(message, part);
        return message;
      }
      return { socket, send, gets };
    },
  };
}

eachEngine("live updates", (engine) => {
  test("a watch reports what this person can see: new, changed and moved rows, then the loss of rights", async (t) => {
    const { connect, watch, say } = await openChat(t, await engine.open(t));
    const page = await connect({ watch: [await watch("a")], sync: 1 });
    await page.gets({ type: "synced" });
    await say("0", "a", "secret");
    page.send({ sync: 2 });
    await page.gets({ type: "synced", sync: 2 });
    for (const [roomId, text] of [
      ["a", "new"],
      ["a", "long ".repeat(99)],
      ["b", "gone"],
      ["a", "back"],
    ] as const) {
      await say("1", roomId, text);
      await page.gets({ type: "changed", id: "a", digest: (await watch("a")).digest });
    }
    await say("locked", "b");
    await page.gets({ type: "changed", digest: null });
    await say("signed out", "b");
    await page.gets({ type: "end", code: "unauthenticated" });
  });

  test("a client that comes back gets what it missed, once and in order", async (t) => {
    const { connect, watch, say } = await openChat(t, await engine.open(t));
    const watches = [await watch("a"), await watch("c")];
    const first = await connect({ listen: [{ topic: room }] });
    await first.gets({ type: "listening", gap: false });
    await say("1", "a");
    const { seq } = await first.gets({ type: "message", topic: room });
    first.socket.terminate();
    await say("2", "a");
    await say("elsewhere", "b");
    await say("3", "a");
    const second = await connect({ listen: [{ topic: room, after: seq }] });
    for (const text of ["2", "3"]) await second.gets({ type: "message", data: { text } });
    await second.gets({ type: "listening", gap: false });
    const text = "é".repeat(40_000);
    await say("4", "a", text);
    await second.gets({ type: "message", data: { text } });
    second.send({ watch: watches, sync: 1 });
    await second.gets({ type: "changed", id: "a" });
    await second.gets({ type: "synced" });
    second.send({ drop: ["a", "c"], listen: [{ topic: room, after: "1.0badc0de" }] });
    await second.gets({ type: "listening", gap: true });
    second.send({ listen: [{ topic: room, after: seq.replace(/^\d+/, "999999") }] });
    await second.gets({ type: "listening", gap: true });
    await say("5", "a");
    await second.gets({ type: "message", data: { text: "5" } });
    // The commit that takes the right away has a message too.
    await say("locked", "a");
    await second.gets({ type: "refused", id: room, code: "forbidden" });
  });
});

test("a node that is behind the client catches up, instead of reporting a gap", async (t) => {
  const { connect, say, kernel } = await openChat(t);
  const page = await connect({ listen: [{ topic: room }] });
  const { seq } = await page.gets({ type: "listening" });
  const after = seq.replace(/^\d+/, (position) => String(Number(position) + 1));
  // The kernel's store is a proxy, and the mock replaces the method behind it.
  const read: Store["read"] = Object.getOwnPropertyDescriptor(kernel.store, "read")?.value;
  const readLate: Store["read"] = async (work, options) => {
    if (options?.strong) await say("1", "b");
    return read(work, options);
  };
  t.mock.method(kernel.store, "read", readLate);
  page.send({ listen: [{ topic: room, after }] });
  await page.gets({ type: "listening", seq: after, gap: false });
});

test("a client that asks for answers gets each with its change, unless it's long or refused", async (t) => {
  const { connect, watch, say } = await openChat(t);
  const first = await watch("a");
  const page = await connect({ watch: [first], sync: 1 }, ada, "?answers=true");
  const script = await connect({ watch: [first], sync: 1 });
  for (const client of [page, script]) await client.gets({ type: "synced" });
  await say("0", "a", "secret");
  await say("1", "a", "new");
  const { answer } = await page.gets({ type: "changed" });
  assert.deepEqual(answer, { output: { texts: ["new"] }, replaces: first.digest });
  assert.equal((await script.gets({ type: "changed" })).answer, undefined);
  await say("1", "a", "x".repeat(sentAnswerLengthMax));
  assert.equal((await page.gets({ type: "changed" })).answer, undefined);
  await say("locked", "b");
  assert.equal((await page.gets({ type: "changed", digest: null })).answer, undefined);
});

test("a commit only repeats the reads of its own rows, and a sync none that are current", async (t) => {
  const { connect, watch, say, figures } = await openChat(t);
  const page = await connect({ watch: await Promise.all(["a", "b", "c"].map(watch)), sync: 1 });
  await page.gets({ type: "synced" });
  const before = figures().live_checks_total ?? 0;
  await say("1", "c");
  await page.gets({ type: "changed", id: "c" });
  assert.equal(figures().live_checks_total, before + 1);
  page.send({ sync: 2 });
  await page.gets({ type: "synced" });
  assert.equal(figures().live_checks_total, before + 1);
});

test("strangers, other sites and bad requests are refused", async (t) => {
  const { connect, watch, url } = await openChat(t);
  const cookie = "lyceum-session=ada";
  await assert.rejects(connect({}, {}), /401/);
  await assert.rejects(connect({}, { cookie }), /403/);
  await assert.rejects(connect({}, { cookie, origin: "https://evil.example" }), /403/);
  assert.equal((await sendRaw(url + livePath, { method: "POST", headers: { cookie } })).status, 403);
  assert.equal((await sendRaw(url + livePath, { method: "GET", headers: ada })).status, 426);
  const good = await watch("a");
  const page = await connect(
    {
      watch: [
        { ...good, read: "chat.say" },
        { ...good, input: {} },
        { ...good, input: { room: "a".repeat(watchInputLengthMax) } },
      ],
      listen: [{ topic: "nothing/a" }],
    },
    { cookie, origin: url },
  );
  for (const code of ["not_found", "invalid_input", "too_large", "not_found"])
    await page.gets({ type: "refused", code });
  page.socket.send("{");
  await page.gets({ type: "end", code: "invalid_input" });
  for (let count = 0; count < sessionConnectionsMax; count++) await connect({});
  await (await connect({})).gets({ type: "end", code: "rate_limited" });
});

test("a command that offers HTTP/2 is still a command", async (t) => {
  const { url } = await openChat(t);
  const headers = { ...ada, connection: "upgrade", upgrade: "h2c", "content-type": "application/json" };
  const body = JSON.stringify({ id: "1", roomId: "a", text: "" });
  assert.equal((await sendRaw(`${url}/api/v1/chat/say`, { method: "POST", headers, body })).status, 200);
});

test("clients that stop reading are dropped: when too much waits, or when they miss a ping", async (t) => {
  const { connect, say, figures, clock } = await openChat(t);
  const [flooded, quiet] = [await connect({ listen: [{ topic: room }] }), await connect({})];
  await flooded.gets({ type: "listening" });
  for (const { socket } of [flooded, quiet]) {
    socket.pause();
    t.after(() => socket.terminate());
  }
  for (let sent = 0; sent < 200 && figures().live_connections === 2; sent++)
    await say("1", "a", "x".repeat(200_000));
  assert.equal(figures().live_connections, 1);
  clock.advance(2 * heartbeatsPerPing * heartbeatMs);
  for (let waits = 0; waits < 100 && figures().live_connections !== 0; waits++) await sleep(10);
  assert.equal(figures().live_connections, 0);
});

test("server-sent events carry the same messages, and a stopping node sends everyone away", async (t) => {
  const { url, connect, watch, say, transport } = await openChat(t);
  const page = await connect({});
  const body = JSON.stringify({ watch: [await watch("a")], sync: 1 });
  const response = await fetch(url + livePath, {
    method: "POST",
    headers: { ...ada, "content-type": "application/json" },
    body,
  });
  const types: string[] = [];
  for await (const { event, data } of eventsOf<LiveMessage>(response)) {
    assert(event === "chunk");
    types.push(data.type);
    if (data.type === "synced") await say("1", "a");
    if (data.type === "changed") void transport.close();
  }
  assert.deepEqual(types, ["beat", "synced", "changed", "end"]);
  await page.gets({ type: "end", code: "unavailable" });
});

test("requests that are sent ahead on a connection do nothing until it's their turn", async (t) => {
  const { url, figures } = await openChat(t);
  const socket = createConnection(Number(new URL(url).port), "127.0.0.1");
  const headers =
    "Host: a\r\nAuthorization: Bearer ada\r\nContent-Type: application/json\r\nContent-Length: 2";
  socket.write(`POST ${livePath} HTTP/1.1\r\n${headers}\r\n\r\n{}`.repeat(5));
  await once(socket, "data");
  const started = figures().live_connections;
  socket.destroy();
  assert.equal(started, 1);
});

test("a node that isn't ready sends its clients away, and doesn't take them back", async (t) => {
  const { connect, kernel, clock } = await openChat(t);
  const page = await connect({ sync: 1 });
  await page.gets({ type: "synced" });
  t.mock.method(kernel, "unready", () => "The disk is full.");
  clock.advance(heartbeatMs);
  await page.gets({ type: "end", code: "unavailable" });
  await assert.rejects(connect({}), /503/);
});

test("after an invalid frame, a client can't keep a connection that no longer counts as theirs", async (t) => {
  const { socket } = await (await openChat(t)).connect({});
  socket.pause();
  const sending = setInterval(() => socket.send("{}", { mask: false }), 10);
  await once(socket, "close", { signal: AbortSignal.timeout(5_000) }).finally(() => {
    clearInterval(sending);
    socket.terminate();
  });
});

test("requests that are costly to parse are refused first", async (t) => {
  const { connect, url } = await openChat(t);
  const deep = await connect({});
  const nested = "[".repeat(20_000) + "]".repeat(20_000);
  deep.socket.send(`{"watch":[{"id":"a","read":"chat.list","digest":"a","input":{"a":${nested}}}]}`);
  await deep.gets({ type: "end", code: "invalid_input" });
  const body = JSON.stringify({ watch: Array(20_000).fill({}) });
  const wide = await connect({});
  wide.socket.send(body);
  await wide.gets({ type: "end", code: "too_large" });
  const post = async (body: string) =>
    (await sendRaw(url + livePath, { method: "POST", headers: { "content-type": "application/json" }, body }))
      .status;
  for (const each of [body, '{"watch":[{}]}']) assert.equal(await post(each), 401);
});

test("a flood of frames that aren't requests ends the connection", async (t) => {
  const { connect } = await openChat(t);
  for (const kind of ["ping", "pong"] as const) {
    const { socket } = await connect({});
    for (let count = 0; count < 1_000; count++) socket[kind]();
    await once(socket, "close", { signal: AbortSignal.timeout(5_000) });
  }
});

test("more sessions don't let one person follow more", async (t) => {
  const { connect, watch } = await openChat(t);
  const one = await watch("a");
  const full = {
    watch: Array.from({ length: 198 }, (_, id) => ({ ...one, id: `${id}` })),
    listen: [{ topic: room }],
  };
  const open = (session: number) => connect(full, { authorization: `Bearer ada${"+".repeat(session)}` });
  const first = await open(0);
  await first.gets({ type: "listening" });
  for (let session = 1; session < 25; session++) await (await open(session)).gets({ type: "listening" });
  await (await open(25)).gets({ type: "end", code: "rate_limited" });
  first.send({ watch: [one] });
  await first.gets({ type: "refused", code: "rate_limited" });
  first.send({ drop: ["0"], listen: [{ topic: "chat.room/b" }] });
  await first.gets({ type: "listening" });
  await (await connect({ sync: 1 }, { authorization: "Bearer bob" })).gets({ type: "synced" });
});

test("one person's reads get only a part of the time, and others don't wait for them", async () => {
  const clock = new ManualClock();
  const checks = new Checks(clock);
  const runs: string[] = [];
  class SlowRead extends Check {
    owner = "ada";
    failed = assert.ifError;
    async read() {
      runs.push(this.owner);
      clock.advance(100);
    }
  }
  async function pass(ms: number) {
    for (const endAt = clock.monotonic() + ms; clock.monotonic() < endAt; clock.advance(10)) await nextTurn();
  }
  for (let count = 0; count < 100; count++) checks.start(new SlowRead());
  await pass(15_000);
  assert(runs.length > 30 && runs.length < 60, `${runs.length} runs`);
  checks.start(Object.assign(new SlowRead(), { owner: "bob" }));
  await pass(200);
  assert(runs.includes("bob"));
  await pass(30_000);
  assert.equal(runs.length, 101);
});
