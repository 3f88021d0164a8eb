/** What a read keeps, and when that may be used. `test/proofs/reads/read-cache.ts` tries the real reads. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { z } from "zod";
import { exactTime, hasCome, ReadClock, type Time } from "#base/time.ts";
import type { Dependency } from "#engines/store/change-history.ts";
import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import { type Database, snapshotStamp, tablesOf } from "#engines/store/port.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { integer, text } from "../declare/column.ts";
import { operationFor } from "../declare/operation.ts";
import { allow, denyForbidden } from "../declare/policy.ts";
import { declareTables, type RowsOf, table } from "../declare/table.ts";
import { digestOf } from "../live/protocol.ts";
import { createRegistry } from "../run/registry.ts";
import { withoutHistory } from "../schema/difference.ts";
import { ReadCache } from "./read-cache.ts";

const tables = declareTables({
  lamps: table({ columns: { id: text, level: integer }, key: ["id"], personal: [] }),
});
type Tables = RowsOf<typeof tables>;

const { migrations } = withoutHistory("lamps", tables);
const lamp = (database: Database, id: string) =>
  tablesOf<Tables>(database).selectFrom("lamps").select("level").where("id", "=", id).executeTakeFirst();
const [dawn, noon, closing] = [100, 200, 300];
const brighterByDay = (now: Time) => (hasCome(dawn, now) ? 50 : 0);

eachEngine("the read cache", (engine) => {
  async function setUp(t: TestContext, ask: (now: Time) => number = () => 0) {
    const store = await engine.open(t, { migrations });
    const cache = new ReadCache();
    store.onChange((changes) => cache.changed(changes));
    let runs = 0;
    const getLamp = operationFor<Tables>()({
      name: "lamps.getLamp",
      summary: "Returns how bright it is.",
      kind: "read",
      input: z.strictObject({}),
      output: z.object({ level: z.int() }),
      policy: {
        claim: "comes in time",
        decide: ({ now }) =>
          now < closing ? { ...allow, found: now < noon ? 0 : 1_000 } : denyForbidden("It has closed."),
      },
      async handle(context) {
        runs++;
        const row = (await lamp(context.db, "a")) ?? assert.fail("no lamp");
        row.level += context.found + ask(context.now);
        return row;
      },
    });
    const slice = {
      name: "lamps",
      grpcService: "LampService",
      summary: "Lamps.",
      tables,
    };
    const operation =
      createRegistry([{ ...slice, migrations, operations: [getLamp] }]).byName(getLamp.name) ?? assert.fail();
    const dependencies = {
      store,
      slices: [],
      authenticator: { actorOf: async () => ({ kind: "system", name: "test" }) as const },
    };
    const origin = { transport: "http", address: null, agent: null } as const;
    const planned = (now: number, sessionId = "one") => ({
      operation: operation.name,
      input: {},
      claims: { sessionId, expiresAt: 0 },
      internalActor: null,
      atLeast: null,
      now,
      origin,
    });
    const set = (id: string, level: number) =>
      store.write(({ database }) =>
        tablesOf<Tables>(database)
          .insertInto("lamps")
          .values({ id, level })
          .onConflict((conflict) => conflict.column("id").doUpdateSet({ level }))
          .execute(),
      );
    await set("a", 1);
    return {
      store,
      cache,
      set,
      counts: () => ({ runs, statements: cache.tracer.rows.misses }),
      read: async (now = 0, session?: string) =>
        (await cache.request(dependencies, operation, planned(now, session), false)).output,
      async isCurrent(level: number, now: number) {
        const { value } = await store.read(async (snapshot) => snapshot[snapshotStamp], { wantsStamp: true });
        return cache.isCurrent(
          planned(now),
          digestOf(operation, { level }),
          value ?? assert.fail("no stamp"),
        );
      },
      traced: async <Result>(work: (database: Database) => Promise<Result>, found: Dependency[] = []) =>
        (await store.read((snapshot) => cache.tracer.trace(snapshot, found, work), { wantsStamp: true }))
          .value,
      canTakeOver: (level: number, now: number, session?: string) =>
        cache.handOver(planned(now, session), digestOf(operation, { level })) !== null,
    };
  }

  test("an answer lasts until its own rows change, and other people share the rows", async (t) => {
    const { read, set, counts } = await setUp(t);
    await read();
    await set("b", 5);
    assert.deepEqual([await read(1), counts()], [{ level: 1 }, { runs: 1, statements: 1 }]);
    assert.deepEqual([await read(1, "other"), counts()], [{ level: 1 }, { runs: 2, statements: 1 }]);
    await set("a", 2);
    assert.deepEqual(await read(), { level: 2 });
  });

  test("the policy decides every time", async (t) => {
    const { read } = await setUp(t);
    assert.deepEqual([await read(), await read(noon)], [{ level: 1 }, { level: 1_001 }]);
    await assert.rejects(read(closing), /It has closed/);
  });

  test("an answer lasts until an instant that it has asked about, in either direction", async (t) => {
    const { read, counts } = await setUp(t, brighterByDay);
    assert.deepEqual([await read(10), await read(dawn - 1), counts().runs], [{ level: 1 }, { level: 1 }, 1]);
    assert.deepEqual(
      [await read(dawn), await read(noon - 1), counts().runs],
      [{ level: 51 }, { level: 51 }, 2],
    );
    assert.deepEqual(await read(dawn - 1), { level: 1 });
  });

  test("a handler that takes the exact time runs again, on its own copy of the kept rows", async (t) => {
    const { read, counts } = await setUp(t, exactTime);
    assert.deepEqual(
      [await read(10), await read(20), await read(30)],
      [{ level: 11 }, { level: 21 }, { level: 31 }],
    );
    assert.equal(counts().statements, 1);
  });

  test("a watch only takes over its own session's answer, while that is still right", async (t) => {
    const { read, set, canTakeOver } = await setUp(t, brighterByDay);
    await read();
    await set("b", 5);
    assert.equal(canTakeOver(1, 1), true);
    assert.deepEqual(
      [canTakeOver(7, 1), canTakeOver(1, 1, "other"), canTakeOver(1, dawn)],
      [false, false, false],
    );
    await set("a", 2);
    assert.equal(canTakeOver(1, 1), false);
  });

  test("an answer is only known to be current while it would be given again", async (t) => {
    const { read, set, isCurrent } = await setUp(t, brighterByDay);
    await read();
    await set("b", 5);
    assert.deepEqual(
      [await isCurrent(1, 1), await isCurrent(7, 1), await isCurrent(1, dawn)],
      [true, false, false],
    );
    await set("a", 2);
    assert.equal(await isCurrent(1, 1), false);
  });

  test("reads share a loader's result and its dependencies, until its own rows change", async (t) => {
    const { traced, set } = await setUp(t);
    let loads = 0;
    const sharedLamp = oncePerSnapshot(async (database, id: string) => {
      loads++;
      return (await lamp(database, id)) ?? assert.fail("no lamp");
    });
    const found: Dependency[][] = [[], [], []];
    const [first] = await Promise.all(found.map((each) => traced((db) => sharedLamp(db, "a"), each)));
    assert.deepEqual(
      found.map((each) => each.map(({ table }) => table)),
      [["lamps"], ["lamps"], ["lamps"]],
    );
    assert.throws(() => Object.assign(first ?? {}, { level: 9 }), TypeError);
    await set("b", 5);
    assert.deepEqual([await traced((db) => sharedLamp(db, "a")), loads], [{ level: 1 }, 1]);
    await set("a", 2);
    assert.deepEqual([await traced((db) => sharedLamp(db, "a")), loads], [{ level: 2 }, 2]);
    const ofFailure: Dependency[] = [];
    await assert.rejects(traced((db) => sharedLamp(db, "never set"), ofFailure));
    assert.equal(ofFailure.length, 1);
  });

  test("a loader that takes the time isn't shared between reads", async (t) => {
    const { traced } = await setUp(t);
    const brightness = oncePerSnapshot(async (_database, now: Time) => brighterByDay(now));
    const at = (now: number) => traced((db) => brightness(db, new ReadClock(now)));
    assert.deepEqual([await at(0), await at(dawn)], [0, 50]);
  });

  test("while commands commit, every snapshot gets its own rows", async (t) => {
    const { store, cache, set } = await setUp(t);
    const ids = ["a", "b", "c"];
    const compare = async (snapshot: Database) => {
      for (const id of [...ids, "never set"])
        assert.deepEqual(
          await cache.tracer.trace(snapshot, [], (db) => lamp(db, id)),
          await lamp(snapshot, id),
        );
    };
    await Promise.all(
      ids.map(async (id) => {
        for (let level = 0; level < 40; level++)
          await Promise.all([set(id, level), store.read(compare, { wantsStamp: true })]);
      }),
    );
    assert(cache.tracer.rows.hits > 0);
  });
});
