import assert from "node:assert/strict";
import { test } from "node:test";
import { type Store, tablesOf } from "#engines/store/port.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { integer, text } from "../declare/column.ts";
import { table } from "../declare/table.ts";
import { withoutHistory } from "./difference.ts";
import { dropRowsOfCourse } from "./purge.ts";

const ofCourse = { id: text, course_id: text };
const { tables, migrations } = withoutHistory("books", {
  book_pages: table({
    columns: { book_id: text, number: integer, body: text.orNull },
    key: ["book_id", "number"],
    parent: { table: "books", column: "book_id" },
    personal: [],
  }),
  books: table({ columns: ofCourse, key: ["id"], personal: [] }),
  book_orders: table({ columns: ofCourse, key: ["id"], outlivesCourse: true, personal: [] }),
  book_covers: table({ columns: { ...ofCourse, file_name: text, sha256: text }, key: ["id"], personal: [] }),
});

type Row = Record<string, unknown>;
const db = tablesOf<Record<string, Row>>;
const book = { id: "a", course_id: "old" };
const pages = (book_id: string, length: number, body: string | null = null) =>
  Array.from({ length }, (_, number) => ({ book_id, number, body }));

/** Adds these rows and purges the course `old`. Returns how many rows each table has after each step. */
async function purge(store: Store, rows: Record<string, Row[]>): Promise<number[][]> {
  for (const [name, values] of Object.entries(rows))
    await store.write(({ database }) => db(database).insertInto(name).values(values).execute());
  const count = async (name: string) =>
    (await store.read((database) => db(database).selectFrom(name).selectAll().execute())).value.length;
  const steps: number[][] = [];
  while ((await store.write(({ database }) => dropRowsOfCourse(db(database), tables, "old"))).value)
    steps.push(await Promise.all(Object.keys(rows).map(count)));
  return steps;
}

eachEngine("deleting the rows of a course", (engine) => {
  test("children go first, in steps, and other courses keep theirs", async (t) => {
    const steps = await purge(await engine.open(t, { migrations }), {
      books: [book, { ...book, id: "b" }, { id: "c", course_id: "other" }],
      book_pages: [...pages("a", 200), ...pages("b", 200), ...pages("c", 5)],
    });
    assert.deepEqual(steps, [
      [3, 105],
      [3, 5],
      [1, 5],
    ]);
  });

  test("a step takes fewer rows if they are large", async (t) => {
    const rows = { books: [book], book_pages: pages("a", 6, "é".repeat(450_000)) };
    const [first] = await purge(await engine.open(t, { migrations }), rows);
    assert.deepEqual(first, [1, 2]);
  });

  test("rows stay if they outlive the course or hold a file", async (t) => {
    const rows = { book_orders: [book], book_covers: [{ ...book, file_name: "a.png", sha256: "0" }] };
    assert.deepEqual(await purge(await engine.open(t, { migrations }), rows), []);
  });
});
