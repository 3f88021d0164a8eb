/** Subscribers get each event once, in order, despite failures. Local ones catch up or rebuild. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { ManualClock } from "#base/clock.ts";
import { seededRandom } from "#base/random.ts";
import { type Migration, type Store, tablesOf } from "#engines/store/port.ts";
import { eachEngine, type TestEngine } from "#engines/store/testing/each-engine.ts";
import { until } from "#engines/store/testing/postgres-store.ts";
import { eventType } from "../declare/event.ts";
import type { Services } from "../declare/services.ts";
import type { ClusterSubscriber, LocalSubscriber, Subscriber } from "../declare/subscriber.ts";
import { retryMsMax } from "../run/work-loop.ts";
import { migrationsOf } from "../tables.ts";
import { appendEvents } from "./event-log.ts";
import { setSubscriberPosition, subscriberPosition, trimmedMark } from "./event-log-ends.ts";
import { createSubscribers, type Subscribers, silentEventsMax } from "./subscribers.ts";

interface Tables {
  notes: { id: string; text: string };
}

const noteMade = eventType<{ text: string }>("note.made");

const migrations: readonly Migration[] = [
  ...migrationsOf([]),
  {
    name: "notes/0001-notes",
    up: (schema) => [
      schema
        .createTable("notes")
        .addColumn("id", "text", (column) => column.notNull().primaryKey())
        .addColumn("text", "text", (column) => column.notNull()),
    ],
  },
];

async function notes(store: Store): Promise<string[]> {
  const { value } = await store.read((db) =>
    tablesOf<Tables>(db).selectFrom("notes").select("text").orderBy("id").execute(),
  );
  return value.map((row) => row.text);
}

async function emit(store: Store, ...texts: string[]): Promise<void> {
  await store.write((tx) =>
    appendEvents(
      tx,
      texts.map((text) => ({ type: text.startsWith("-") ? "note.left" : "note.made", data: { text } })),
      0,
    ),
  );
}

/** Writes a note for each event. `poison` is a text that makes it fail. */
function noteTaker(poison?: () => string): ClusterSubscriber {
  return {
    where: "once",
    name: "notes.take",
    events: [noteMade],
    async take({ database, event }) {
      await tablesOf<Tables>(database)
        .insertInto("notes")
        .values({ id: String(event.position).padStart(9, "0"), text: String(event.data.text) })
        .execute();
      if (event.data.text === poison?.()) throw new Error("indigestible");
    },
  };
}

interface Setting {
  readonly store: Store;
  readonly clock: ManualClock;
  readonly logged: string[];
  follow(...subscribers: Subscriber[]): Promise<Subscribers>;
}

async function setUp(t: TestContext, engine: TestEngine): Promise<Setting> {
  const clock = new ManualClock();
  const store = await engine.open(t, { clock, migrations });
  const logged: string[] = [];
  let seed = 0;
  return {
    store,
    clock,
    logged,
    async follow(...subscribers) {
      seed += 1;
      const random = seededRandom(seed);
      const made = createSubscribers({
        store,
        subscribers,
        // The subscribers in this test don't use any.
        services: {} as Services,
        clock,
        random,
        log: (_level, line) => logged.push(line),
      });
      await made.register();
      return made;
    },
  };
}

/** A local subscriber that keeps its events in memory. */
function localSubscriber(start: number) {
  const state = { position: start, taken: [] as string[], rebuilt: [] as number[] };
  const subscriber: LocalSubscriber = {
    where: "every-node",
    name: "notes.index",
    events: [noteMade],
    position: async () => state.position,
    async take({ events, upTo }) {
      state.taken.push(...events.map((event) => String(event.data.text)));
      state.position = upTo;
    },
    async rebuild({ position }) {
      state.rebuilt.push(position);
      state.position = position;
    },
  };
  return { state, subscriber };
}

eachEngine("subscribers", (engine) => {
  test("a subscriber that runs once takes each wanted event once, in order, and survives a restart", async (t) => {
    const { store, follow } = await setUp(t, engine);
    const first = await follow(noteTaker());
    await emit(store, "a", "-", "b");
    await first.settle();
    await first.settle();
    assert.deepEqual(await notes(store), ["a", "b"]);
    await first.close();
    await emit(store, "c");
    const second = await follow(noteTaker());
    await second.settle();
    assert.deepEqual(await notes(store), ["a", "b", "c"]);
  });

  test("two nodes that follow at once take each event once", async (t) => {
    const { store, follow } = await setUp(t, engine);
    const nodes = [await follow(noteTaker()), await follow(noteTaker())];
    await emit(store, ...Array.from({ length: 150 }, (_, index) => `n${String(index).padStart(3, "0")}`));
    await Promise.all(nodes.map((node) => node.settle()));
    const texts = await notes(store);
    assert.equal(texts.length, 150);
    assert.deepEqual(texts, texts.toSorted());
  });

  test("on PostgreSQL, a node leaves a subscriber to another, until it finds events at its regular look", async (t) => {
    const { store, follow } = await setUp(t, engine);
    if (store.engine === "sqlite") return;
    // Woken by the same look at the event log, so it tells when that is over.
    const { subscriber: witness, state } = localSubscriber(0);
    const [first, second] = [await follow(noteTaker()), await follow(noteTaker(), witness)];
    t.after(() => second.close());
    await second.settle();
    await emit(store, "a");
    await first.settle();
    await second.settle();
    second.start();
    await second.settle();
    await emit(store, "b");
    await until(() => state.taken.includes("b"));
    await emit(store, "c");
    await until(() => state.taken.includes("c"));
    assert.deepEqual(await notes(store), ["a"]);
    await second.settle();
    await emit(store, "d");
    await until(async () => (await notes(store)).length === 4);
  });

  test("an event that cannot be taken is reported and tried again, and holds up nothing before it", async (t) => {
    const { store, clock, logged, follow } = await setUp(t, engine);
    let poison = "c";
    const subscribers = await follow(noteTaker(() => poison));
    await emit(store, "a", "b", "c", "d");
    await subscribers.settle();
    assert.deepEqual(await notes(store), [], "one transaction for the chunk");
    for (let tries = 0; tries < 3; tries++) await subscribers.settle();
    assert.deepEqual(await notes(store), ["a", "b"]);
    assert.ok(logged.length >= 2);
    poison = "";
    clock.advance(60_000);
    await subscribers.settle();
    assert.deepEqual(await notes(store), ["a", "b", "c", "d"]);
  });

  test("after a failure it tries again by itself", async (t) => {
    const { store, clock, follow } = await setUp(t, engine);
    let poison = "a";
    const done = Promise.withResolvers<void>();
    const taker = noteTaker(() => poison);
    const subscribers = await follow({
      ...taker,
      async take(step: Parameters<ClusterSubscriber["take"]>[0]) {
        await taker.take(step);
        done.resolve();
      },
    });
    t.after(() => subscribers.close());
    subscribers.start();
    await emit(store, "a");
    await subscribers.settle();
    poison = "";
    clock.advance(retryMsMax);
    await done.promise;
    await subscribers.settle();
    assert.deepEqual(await notes(store), ["a"]);
  });

  test("started, it follows by itself after every commit", async (t) => {
    const { store, follow } = await setUp(t, engine);
    const seen = Promise.withResolvers<string[]>();
    const { subscriber } = localSubscriber(0);
    const take: LocalSubscriber["take"] = async ({ events }) =>
      seen.resolve(events.map((event) => String(event.data.text)));
    const subscribers = await follow({ ...subscriber, take });
    subscribers.start();
    await emit(store, "a");
    assert.deepEqual(await seen.promise, ["a"]);
    await subscribers.close();
  });

  test("a new subscriber that runs once does not take what was before it", async (t) => {
    const { store, follow } = await setUp(t, engine);
    await emit(store, "old");
    const subscribers = await follow(noteTaker());
    await emit(store, "new");
    await subscribers.settle();
    assert.deepEqual(await notes(store), ["new"]);
  });

  test("many events that nobody wants still move the stored position, so that trimming goes on", async (t) => {
    const { store, follow } = await setUp(t, engine);
    const subscribers = await follow(noteTaker());
    const unwanted = Array.from({ length: 400 }, () => "-");
    for (let times = 0; times * 400 < silentEventsMax + 400; times++) await emit(store, ...unwanted);
    await subscribers.settle();
    const { value } = await store.read((db) => subscriberPosition(db, "notes.take"));
    assert.ok((value ?? 0) >= silentEventsMax, `the position is ${value}`);
  });

  test("a local subscriber catches up, and rebuilds where the event log no longer reaches back", async (t) => {
    const { store, follow } = await setUp(t, engine);
    await emit(store, "a", "-", "b");
    const caughtUp = localSubscriber(0);
    const trimmedAway = localSubscriber(1);
    const never = localSubscriber(-1);
    await (await follow(caughtUp.subscriber)).settle();
    assert.deepEqual(caughtUp.state.taken, ["a", "b"]);
    await store.write((tx) => setSubscriberPosition(tx.database, trimmedMark, 2));
    const end = caughtUp.state.position;
    for (const { subscriber, state } of [trimmedAway, never]) {
      const subscribers = await follow(subscriber);
      await subscribers.settle();
      await emit(store, "c");
      await subscribers.settle();
      assert.deepEqual([state.rebuilt.length, state.taken], [1, ["c"]]);
      assert.ok((state.rebuilt[0] ?? 0) >= end);
    }
  });

  test("a local subscriber that is ahead of a restored PostgreSQL rebuilds, and misses no new event", async (t) => {
    const { store, follow } = await setUp(t, engine);
    // On SQLite, a restore needs an empty data folder, so no subscriber can be ahead.
    if (store.engine === "sqlite") return;
    await emit(store, "a");
    const { subscriber, state } = localSubscriber(500);
    const subscribers = await follow(subscriber);
    await subscribers.settle();
    await emit(store, "b");
    await subscribers.settle();
    assert.deepEqual([state.rebuilt.length, state.taken], [1, ["b"]]);
  });
});
