import assert from "node:assert/strict";
import { test } from "node:test";
import { type Migration, type Store, tablesOf } from "#engines/store/port.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { RowCopy, rowSource } from "./row-copy.ts";

type Seat = { room: string; number: number; person: string; score: number | null; photo: Uint8Array | null };

const migration: Migration = {
  name: "seats/0001-seats",
  up: (schema) => [
    schema
      .createTable("seats")
      .addColumn("room", "text", (column) => column.notNull())
      .addColumn("number", "integer", (column) => column.notNull())
      .addColumn("person", "text", (column) => column.notNull().unique())
      .addColumn("score", "real")
      .addColumn("photo", "blob")
      .addPrimaryKeyConstraint("seats_pk", ["room", "number"]),
  ],
};

const seats: Seat[] = Array.from({ length: 300 }, (_, index) => ({
  room: ["b", "B", "é", "😀", "\uffff"][index % 5] ?? "",
  number: index,
  person: `person ${index}`,
  score: index % 2 === 0 ? index / 7 : null,
  photo: Uint8Array.of(index % 256, 0),
}));

const fill = (store: Store, rows: readonly Seat[]) =>
  store.write(async ({ database }) => {
    const db = tablesOf<{ seats: Seat }>(database);
    await db.deleteFrom("seats").execute();
    await db.insertInto("seats").values(rows).execute();
  });

eachEngine("copying rows", (engine) => {
  test("leftovers of an earlier attempt are repaired, and rows can swap a unique value meanwhile", async (t) => {
    const [source, target] = [await engine.open(t), await engine.open(t)];
    for (const store of [source, target]) await store.migrate([migration]);
    const reseated = seats.map((seat) => ({ ...seat, person: `person ${299 - seat.number}` }));
    await fill(source, seats);
    await fill(target, [
      ...reseated.slice(10),
      { room: "😀", number: 999, person: "gone", score: 1, photo: null },
    ]);
    const copy = await RowCopy.between(rowSource(source), target);
    await copy.copyAll(() => {});
    await copy.finish();
    assert.equal(String(copy.hash), String(await copy.hashSource(() => {})));

    await fill(source, reseated.slice(1));
    assert.notEqual(String(copy.hash), String(await copy.hashSource(() => {})), "a missed change shows");
    copy.markStale(seats.map(({ room, number }) => ({ table: "seats", key: { room, number } })));
    await copy.finish();
    const independent = await (await RowCopy.between(rowSource(target), source)).hashSource(() => {});
    assert.equal(independent.rows, 299);
    for (const sum of [independent, await copy.hashSource(() => {})])
      assert.equal(String(copy.hash), String(sum));
  });
});
