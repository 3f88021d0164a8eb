/** How soon a page notices that its session has ended, or that its node has frozen and nothing comes back. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { askAlso, findNode } from "../nodes.ts";
import { askHereWhenSignedOut } from "../session.ts";
import { Link } from "./link.ts";

/** A page of node `a` that also knows node `b`, in virtual time. */
async function openPage(t: TestContext, { heartbeatMs }: { readonly heartbeatMs: number }) {
  const frozen = new Set<string>();
  const session = { isOpen: true, prompts: 0 };
  t.after(askHereWhenSignedOut(() => session.prompts++));
  const sockets: FakeSocket[] = [];
  const hostOf = (url: string) => new URL(url, "http://a").host;
  class FakeSocket extends EventTarget {
    readonly host: string;
    readonly #heartbeats = setInterval(() => this.#heartbeat(), heartbeatMs);
    constructor(url: string) {
      super();
      this.host = hostOf(url);
      sockets.push(this);
      setTimeout(() => this.#heartbeat(), 0);
    }
    close = () => clearInterval(this.#heartbeats);
    #heartbeat(): void {
      if (!session.isOpen) this.dispatchEvent(new Event("close"));
      else if (!frozen.has(this.host))
        this.dispatchEvent(new MessageEvent("message", { data: '{"type":"beat"}' }));
    }
  }
  const browser = {
    WebSocket: FakeSocket,
    document: new EventTarget(),
    location: { origin: "http://a" },
    addEventListener: () => {},
  };
  const before = Object.getOwnPropertyDescriptors(globalThis);
  Object.assign(globalThis, browser);
  t.mock.timers.enable({ apis: ["setTimeout", "setInterval"] });
  t.mock.method(AbortSignal, "timeout", (ms: number) => {
    const limit = new AbortController();
    setTimeout(() => limit.abort(), ms);
    return limit.signal;
  });
  let isReachable = (_host: string) => true;
  t.mock.method(globalThis, "fetch", async (url: string, { signal }: RequestInit) => {
    if (!isReachable(hostOf(url))) throw new TypeError("fetch failed");
    if (frozen.has(hostOf(url))) await new Promise((_, reject) => signal?.addEventListener("abort", reject));
    return new Response("{}", { status: session.isOpen ? 200 : 401 });
  });
  /** The node in use outlasts a test. */
  async function returnToFirstNode(): Promise<void> {
    frozen.clear();
    session.isOpen = true;
    isReachable = (host) => host === "a";
    await findNode();
    isReachable = () => true;
  }
  t.after(async () => {
    await returnToFirstNode();
    for (const name of Object.keys(browser))
      if (before[name] === undefined) Reflect.deleteProperty(globalThis, name);
      else Object.defineProperty(globalThis, name, before[name]);
  });
  await returnToFirstNode();
  askAlso(["http://b"]);
  new Link({ everything: () => ({}), onMessage: () => {} });
  async function pass(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += 250) {
      t.mock.timers.tick(250);
      await nextTurn();
    }
  }
  return { frozen, session, pass, hosts: () => sockets.map(({ host }) => host) };
}

test("a page is at another node within 20 seconds, even if its own froze just after a heartbeat", async (t) => {
  const { frozen, pass, hosts } = await openPage(t, { heartbeatMs: 10_000 });
  await pass(10_250);
  frozen.add("a");
  await pass(20_000);
  assert.equal(hosts().at(-1), "b");
});

test("a page stays with a node whose heartbeats are 5 seconds late", async (t) => {
  const { pass, hosts } = await openPage(t, { heartbeatMs: 15_000 });
  await pass(60_000);
  assert.deepEqual(hosts(), ["a"]);
});

test("a page asks people to sign in within seconds, but not while they get a new session", async (t) => {
  const { session, pass } = await openPage(t, { heartbeatMs: 250 });
  await pass(1_000);
  session.isOpen = false;
  await pass(1_500);
  assert.equal(session.prompts, 0);
  await pass(4_000);
  assert(session.prompts > 0);
});
