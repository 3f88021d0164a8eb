import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { ManualClock } from "#base/clock.ts";
import { NotLeader } from "#engines/errors.ts";
import { type Database, type Store, tablesOf } from "#engines/store/port.ts";
import { eachEngine, type TestEngine } from "#engines/store/testing/each-engine.ts";
import { withAccess } from "#engines/store/with-access.ts";
import { migrations as ofKernel } from "../migrations.ts";
import { ConversionFailed, type Convert, storeAfterConversions } from "./conversions.ts";
import { migration } from "./migration.ts";

const migrations = [
  ...ofKernel,
  migration("stars/0001-stars", [
    { createTable: "stars", columns: { id: "text not null", size: "integer not null" }, key: ["id"] },
    { moveRows: "insert into stars (id, size) values ('deneb', 1), ('sirius', 2), ('vega', 3)" },
    { moveRows: `insert into conversions (name, item_id, input) values ('sizes', 'all', '{"factor":10}')` },
  ]),
];

const stars = (database: Database) => tablesOf<{ stars: { id: string; size: number } }>(database);
const sizesIn = async (database: Database) =>
  (await stars(database).selectFrom("stars").select("size").orderBy("id").execute()).map(({ size }) => size);

/** One star in each step, so doing a step twice would show. */
const multiply: Convert = async ({ database }, { input, cursor }) => {
  const later = stars(database)
    .selectFrom("stars")
    .selectAll()
    .where("id", ">", cursor ?? "");
  const star = await later.orderBy("id").executeTakeFirst();
  if (star === undefined) return null;
  const size = star.size * Number(input.factor);
  await stars(database).updateTable("stars").set({ size }).where("id", "=", star.id).execute();
  return star.id;
};

async function openOld(engine: TestEngine, t: TestContext) {
  const [old, clock] = [await engine.open(t), new ManualClock()];
  await old.migrate(migrations);
  const start = (convert: Convert, store: Store = old) =>
    storeAfterConversions({
      ...{ store, migrations, clock, slices: [], mayConvert: true, log() {} },
      conversions: { sizes: async () => ({ convert }) },
    });
  return { old, clock, start };
}

eachEngine("conversions", (engine) => {
  test("no read or write sees unconverted data, and two nodes convert each row once", async (t) => {
    const { start } = await openOld(engine, t);
    const [one, other] = [start(multiply), start(multiply)];
    const answers = await Promise.all([
      one.read(sizesIn),
      one.write(({ database }) => sizesIn(database)),
      other.read(sizesIn),
    ]);
    for (const { value } of answers) assert.deepEqual(value, [10, 20, 30]);
  });

  test("one that fails says so, and goes on where it was at the next start", async (t) => {
    const { old, start } = await openOld(engine, t);
    const failing: Convert = async (school, item) => {
      const cursor = await multiply(school, item);
      if (cursor === "sirius") throw new Error("a bug");
      return cursor;
    };
    await assert.rejects(start(failing).read(sizesIn), ConversionFailed);
    assert.deepEqual((await old.read(sizesIn)).value, [10, 2, 3]);
    assert.deepEqual((await start(multiply).read(sizesIn)).value, [10, 20, 30]);
  });

  test("a follower waits until the leader has converted", async (t) => {
    const { old, clock, start } = await openOld(engine, t);
    const asked = Promise.withResolvers<void>();
    const follower = withAccess(old, {
      read: (work, options) => old.read(work, options),
      async write() {
        asked.resolve();
        throw new NotLeader(null);
      },
    });
    const answer = start(multiply, follower).read(sizesIn);
    await asked.promise;
    await nextTurn();
    await start(multiply).read(sizesIn);
    clock.advance(1_000);
    assert.deepEqual((await answer).value, [10, 20, 30]);
  });
});
