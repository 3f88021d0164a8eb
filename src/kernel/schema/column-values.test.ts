/** Flags and JSON columns, through every kind of query and handle. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { type Kysely, sql } from "kysely";
import { z } from "zod";
import { insertRows, rowsInRange } from "#engines/store/move/tables.ts";
import { tablesOf } from "#engines/store/port.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { flag, integer, json, text } from "../declare/column.ts";
import { type Parameter, prepared, preparedForRow } from "../declare/prepared.ts";
import { declareTables, type RowsOf, table } from "../declare/table.ts";
import { Tracer } from "../reads/dependency-tracer.ts";
import { withoutHistory } from "./difference.ts";

const Bulbs = z
  .array(z.union([z.strictObject({ watts: z.int().max(100).nullable() }), z.literal("missing")]))
  .max(2);
const tables = declareTables({
  lights: table({ columns: { id: text, lit: flag, bulbs: json(Bulbs).orNull }, key: ["id"], personal: [] }),
  halls: table({ columns: { id: text, lit: integer, bulbs: text }, key: ["id"], personal: [] }),
});
type Tables = RowsOf<typeof tables>;
type Light = Tables["lights"];
type Db = Kysely<Tables>;

const { migrations } = withoutHistory("lights", tables);

const on: Light = { id: "a", lit: true, bulbs: [{ watts: 40 }] };
const off: Light = { id: "b", lit: false, bulbs: null };
const hall = { id: "a", lit: 1, bulbs: "[]" };

const all = (db: Db) => db.selectFrom("lights").selectAll();
const joined = (db: Db) => db.selectFrom("halls as lights").innerJoin("lights as l", "l.id", "lights.id");
const addLight = preparedForRow<Tables, Light>()((db, row) =>
  db.insertInto("lights").values(row).returningAll(),
);
const lightsBy = prepared<Tables>()((db, p: Parameter<{ lit: boolean }>) =>
  all(db).where("lit", "=", p("lit")),
);

/** Each returns one row. They run in this order. */
const queries: Record<string, [(db: Db) => { execute(): Promise<unknown> }, object]> = {
  condition: [(db) => all(db).where("lit", "=", true), on],
  "the same shape": [(db) => all(db).where("lit", "=", false), off],
  "JSON in a condition": [(db) => all(db).where("bulbs", "=", sql.val(on.bulbs)), on],
  aliases: [(db) => joined(db).select(["l.lit as isOn", "lights.lit"]), { isOn: true, lit: 1 }],
  "all of one table": [(db) => joined(db).selectAll("l"), on],
  "all of the other": [(db) => joined(db).selectAll("lights"), hall],
  subquery: [(db) => db.selectFrom(all(db).as("some")).selectAll().where("lit", "in", [true]), on],
  "subqueries as values": [
    (db) =>
      db
        .selectFrom("lights")
        .where("id", "=", "a")
        .select((each) => [
          each.selectFrom("halls").select("lit").as("inner"),
          each.selectFrom("halls").select("lights.lit").as("outer"),
        ]),
    { inner: 1, outer: true },
  ],
  with: [
    (db) =>
      db
        .with("first(isOn)", (each) => each.selectFrom("lights").select("lit as isOn"))
        .selectFrom("first")
        .selectAll()
        .where("isOn", "=", true),
    { isOn: true },
  ],
  union: [
    (db) =>
      db
        .selectFrom("halls")
        .select(sql<boolean>`1`.as("lit"))
        .union(db.selectFrom("lights").select("lit").where("id", "=", "a")),
    { lit: true },
  ],
  aggregates: [
    (db) => db.selectFrom("lights").select(({ fn }) => [fn.max("lit").as("some"), fn.sum("lit").as("lit")]),
    { some: true, lit: 1 },
  ],
  choices: [
    (db) =>
      db
        .selectFrom("lights")
        .where("id", "=", "b")
        .select((each) => [
          each.fn.coalesce("bulbs", each.val([])).as("bulbs"),
          each.case().when("id", "=", "b").then(sql.ref("lit")).end().as("lit"),
        ]),
    { bulbs: [], lit: false },
  ],
  update: [
    (db) => db.updateTable("lights").set({ bulbs: [] }).where("lit", "=", false).returning("bulbs"),
    { bulbs: [] },
  ],
  upsert: [
    (db) =>
      db
        .insertInto("lights")
        .values(off)
        .onConflict((conflict) => conflict.column("id").doUpdateSet({ ...on, id: "c" }))
        .returningAll(),
    { ...on, id: "c" },
  ],
  delete: [(db) => db.deleteFrom("lights").where("id", "=", "a").returningAll(), on],
};

eachEngine("column values", (engine) => {
  async function open(t: TestContext) {
    const store = await engine.open(t, { migrations });
    const run = async <T>(work: (db: Db) => Promise<T>) =>
      (await store.write((tx) => work(tablesOf(tx.database)))).value;
    await run((db) => db.insertInto("lights").values([on, off]).execute());
    await run((db) => db.insertInto("halls").values(hall).execute());
    return { store, run };
  }

  test("a result has the type of the column that it comes from", async (t) => {
    const { run } = await open(t);
    for (const row of [on, off]) assert.deepEqual(await run((db) => lightsBy(db, row)), [row]);
    for (const [name, [query, row]] of Object.entries(queries))
      assert.deepEqual(await run((db) => query(db).execute()), [row], name);
  });

  test("a value of the wrong type isn't written", async (t) => {
    const { run } = await open(t);
    const wrongs: object[] = [
      { lit: 1 },
      { bulbs: "[]" },
      { bulbs: [{ watts: "40" }] },
      { bulbs: [{ w: 1 }] },
    ];
    for (const wrong of wrongs) {
      const row = { ...on, ...wrong };
      const writes: ((db: Db) => Promise<unknown>)[] = [
        (db) => addLight(db, row),
        (db) =>
          db
            .insertInto("lights")
            .values([{ ...on, id: sql`${"x"} || ${"y"}` }, row])
            .execute(),
        (db) => db.updateTable("lights as l").set(row).execute(),
        (db) =>
          db
            .insertInto("lights")
            .values(on)
            .onConflict((conflict) => conflict.column("id").doUpdateSet(row))
            .execute(),
      ];
      for (const write of writes)
        await assert.rejects(run(write), new RegExp(`wrong value for lights.${Object.keys(wrong)}`));
    }
  });

  test("a row beyond today's limits or with unknown keys is written and read whole", async (t) => {
    const { run } = await open(t);
    const bulb = { color: "red", watts: 500 };
    const row = { id: "c", lit: true, bulbs: [bulb, bulb, bulb] };
    assert.deepEqual(await run((db) => addLight(db, row)), [row]);
  });

  test("a value is checked as it will be read", async (t) => {
    const { run } = await open(t);
    const [row] = await run((db) => addLight(db, { ...on, id: "c", bulbs: [{ watts: Number.NaN }] }));
    assert.deepEqual(row?.bulbs, [{ watts: null }]);
  });

  test("raw SQL and a move see what is stored", async (t) => {
    const { run } = await open(t);
    const moved = { name: "lights", columns: Object.keys(on), key: ["id"] };
    const row = { id: "c", lit: 1, bulbs: '{ "old": 1.0 }' };
    await run((db) => insertRows(db, moved, [row]));
    assert.deepEqual(await run((db) => rowsInRange(db, moved, { after: { id: "b" }, upTo: null })), [row]);
    const { rows } = await run((db) => sql`select * from lights where id = 'a'`.execute(db));
    assert.deepEqual(rows, [{ id: "a", lit: 1, bulbs: '[{"watts":40}]' }]);
  });

  test("rows are cached, and each read gets its own values", async (t) => {
    const { store } = await open(t);
    const tracer = new Tracer();
    for (let round = 0; round < 3; round++) {
      const { value } = await store.read((db) => tracer.trace(db, [], (traced) => lightsBy(traced, on)), {
        wantsStamp: true,
      });
      assert.deepEqual(value, [on]);
      value[0]?.bulbs?.push("missing");
    }
    assert.ok(tracer.rows.hits > 0);
  });
});
