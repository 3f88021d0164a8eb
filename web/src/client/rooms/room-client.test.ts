/** What a page does when its connection to a room breaks, in virtual time. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { connectToRoom, type RoomState } from "./room-client.ts";

const welcome = {
  type: "welcome",
  id: "game",
  memberId: "me",
  token: "secret",
  nodes: ["http://a", "http://b"],
};
const update = { type: "update", seq: "1.1", now: 5_000, view: { phase: "lobby" }, me: { player: null } };

function openBrowser(t: TestContext) {
  const sockets: FakeSocket[] = [];
  class FakeSocket {
    static readonly OPEN = 1;
    readonly url: string;
    readonly sent: Record<string, unknown>[] = [];
    readyState = 0;
    onopen = () => {};
    onclose = () => {};
    onmessage = (_event: { data: string }) => {};
    constructor(url: string) {
      this.url = url;
      sockets.push(this);
    }
    send = (text: string) => this.sent.push(JSON.parse(text));
    close() {}
    /** Opens, if it hasn't yet, and passes on messages of the server. */
    gets(...messages: object[]): FakeSocket {
      const isNew = this.readyState !== FakeSocket.OPEN;
      this.readyState = FakeSocket.OPEN;
      if (isNew) this.onopen();
      for (const message of messages) this.onmessage({ data: JSON.stringify(message) });
      return this;
    }
  }
  const stored = new Map<string, string>();
  const browser = {
    WebSocket: FakeSocket,
    document: new EventTarget(),
    location: { origin: "http://a" },
    localStorage: { getItem: (key: string) => stored.get(key) ?? null, setItem: stored.set.bind(stored) },
    addEventListener() {},
    removeEventListener() {},
  };
  for (const [name, value] of Object.entries(browser)) {
    const before = Object.getOwnPropertyDescriptor(globalThis, name);
    Object.defineProperty(globalThis, name, { value, configurable: true });
    t.after(() =>
      before ? Object.defineProperty(globalThis, name, before) : Reflect.deleteProperty(globalThis, name),
    );
  }
  t.mock.timers.enable({ apis: ["setTimeout"] });
  return {
    sockets,
    latest: () => sockets.at(-1) as FakeSocket,
    connect(code: string) {
      const states: RoomState<"games.game">[] = [];
      return {
        states,
        ...connectToRoom("games.game", { code }, { onChange: (state) => states.push(state) }),
      };
    },
  };
}

test("if a node freezes, the page moves to another one and sends its answer again, as the same guest", async (t) => {
  const { connect, latest } = openBrowser(t);
  const page = connect("1234567");
  const first = latest().gets(welcome, update);
  const sending = page.send("answer", { number: 1 });
  for (const ms of [2_500, 2_500, 250]) t.mock.timers.tick(ms);
  assert.partialDeepStrictEqual(page.states.at(-1), { status: "reconnecting", view: update.view });

  const second = latest().gets(welcome);
  assert.equal(second.url, "ws://b/api/v1/rooms");
  const hello = { type: "hello", room: "games.game", id: "game", token: "secret", after: "1.1" };
  assert.deepEqual(second.sent, [hello, first.sent[1]]);
  second.gets({ ...update, acks: [{ id: first.sent[1]?.id }] });
  assert.equal(await sending, null);
  assert(page.now() >= 5_000 && page.now() < 65_000, "the time is the server's");
});

test("after a refresh, a guest comes back with their token, but not to another game", (t) => {
  const { connect, latest } = openBrowser(t);
  connect("1234567");
  latest().gets(welcome, update);
  connect("1234567");
  assert.equal(latest().gets().sent[0]?.token, "secret");
  connect("7654321");
  assert.equal(latest().gets().sent[0]?.token, undefined);
});

test("a final refusal ends the connection and all that waits, and any other is retried", async (t) => {
  const { connect, latest, sockets } = openBrowser(t);
  const page = connect("1234567");
  const sending = page.send("join", { name: "Ada" });
  latest().gets({ type: "end", code: "unavailable", message: "", retryAfterMs: 1_000 });
  t.mock.timers.tick(1_250);
  latest().gets({ type: "end", code: "wrong_code", message: "", retryAfterMs: null });
  t.mock.timers.tick(60_000);
  assert.deepEqual(
    [(await sending)?.code, page.states.at(-1)?.status, sockets.length],
    ["wrong_code", "ended", 2],
  );
});
