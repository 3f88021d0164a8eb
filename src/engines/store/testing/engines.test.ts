/** What commands and reads can rely on with every engine. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Changes } from "../changes.ts";
import { type Database, type Migration, type Store, tablesOf } from "../port.ts";
import { eachEngine } from "./each-engine.ts";
import { eventsNamed, eventTableMigration, loggedEvents } from "./event-table.ts";

interface Tables {
  things: { id: string; amount: number; ratio: number | null; bytes: Uint8Array | null };
  loans: { id: string; person_id: string | null; days: number };
}

const migrations: readonly Migration[] = [
  {
    name: "things/0001-things",
    up: (schema) => [
      schema
        .createTable("things")
        .addColumn("id", "text", (column) => column.notNull().primaryKey())
        .addColumn("amount", "integer", (column) => column.notNull())
        .addColumn("ratio", "real")
        .addColumn("bytes", "blob"),
      schema
        .createTable("loans")
        .addColumn("id", "text", (column) => column.notNull().primaryKey())
        .addColumn("person_id", "text")
        .addColumn("days", "integer", (column) => column.notNull()),
    ],
  },
  eventTableMigration,
];

const things = (database: Database) => tablesOf<Tables>(database);

const add = (database: Database, id: string, amount = 0) =>
  things(database).insertInto("things").values({ id, amount, ratio: null, bytes: null }).execute();

async function ids(store: Store): Promise<string[]> {
  const { value } = await store.read((db) =>
    things(db).selectFrom("things").select("id").orderBy("id").execute(),
  );
  return value.map((row) => row.id);
}

eachEngine("store", (engine) => {
  test("values come back as they went in", async (t) => {
    const store = await engine.open(t, { migrations });
    const row = { id: "é😀", amount: Number.MAX_SAFE_INTEGER, ratio: 0.1, bytes: Uint8Array.of(0, 255, 7) };
    await store.write((tx) => things(tx.database).insertInto("things").values(row).execute());
    const { value } = await store.read((db) =>
      things(db)
        .selectFrom("things")
        .selectAll()
        .select((eb) => [eb("amount", ">", 1).as("many")])
        .executeTakeFirstOrThrow(),
    );
    assert.deepEqual({ ...value, bytes: [...(value.bytes ?? [])] }, { ...row, bytes: [0, 255, 7], many: 1 });
    const counted = await store.read((db) =>
      things(db)
        .selectFrom("things")
        .select((eb) => [eb.fn.countAll<number>().as("count"), eb.fn.sum<number>("ratio").as("sum")])
        .executeTakeFirstOrThrow(),
    );
    assert.deepEqual({ ...counted.value }, { count: 1, sum: 0.1 });
  });

  test("text sorts by its bytes", async (t) => {
    const store = await engine.open(t, { migrations });
    await store.write(async (tx) => {
      for (const id of ["b", "a", "B", "ä", "_", "Z"]) await add(tx.database, id);
    });
    assert.deepEqual(await ids(store), ["B", "Z", "_", "a", "b", "ä"]);
  });

  test("listeners hear of each row that is added, changed or deleted", { timeout: 20_000 }, async (t) => {
    const store = await engine.open(t, { migrations });
    let heard = Promise.withResolvers<Changes>();
    t.after(store.onChange((changes) => heard.resolve(changes)));
    const ada = { id: "a", person_id: "ada", days: 1 };
    const commands: [people: string[], (db: ReturnType<typeof things>) => Promise<unknown>][] = [
      [["ada"], (db) => db.insertInto("loans").values(ada).execute()],
      [["ada"], (db) => db.updateTable("loans").set({ days: 2 }).execute()],
      [
        ["ada", "bo"],
        (db) => db.updateTable("loans as loan").set({ person_id: "bo" }).where("loan.days", "=", 2).execute(),
      ],
      [
        ["bo", "cy"],
        (db) =>
          db
            .insertInto("loans")
            .values(ada)
            .onConflict((conflict) => conflict.column("id").doUpdateSet({ person_id: "cy" }))
            .execute(),
      ],
      [["cy"], (db) => db.deleteFrom("loans").execute()],
    ];
    for (const [people, command] of commands) {
      heard = Promise.withResolvers();
      await store.write((tx) => command(things(tx.database)));
      const keys = ["loans", "loans.id=a", ...people.map((person) => `loans.person_id=${person}`)];
      assert.deepEqual((await heard.promise)?.toSorted(), keys);
    }
  });

  test("a statement returns only the columns that it asks for", async (t) => {
    const store = await engine.open(t, { migrations });
    const { value } = await store.write(({ database }) =>
      things(database)
        .insertInto("loans")
        .values({ id: "a", person_id: "ada", days: 1 })
        .returning("days")
        .execute(),
    );
    assert.deepEqual(
      value.map((row) => ({ ...row })),
      [{ days: 1 }],
    );
  });

  test("a command that throws leaves nothing, and what it threw comes out", async (t) => {
    const store = await engine.open(t, { migrations });
    const refusal = new Error("no");
    const failed = store.write(async (tx) => {
      await add(tx.database, "x");
      throw refusal;
    });
    await assert.rejects(failed, (error) => error === refusal);
    assert.deepEqual(await ids(store), []);
  });

  test("an attempt that throws is undone; what was written around it stays", async (t) => {
    const store = await engine.open(t, { migrations });
    await store.write(async (tx) => {
      await add(tx.database, "before");
      await assert.rejects(
        tx.attempt(async () => {
          await add(tx.database, "inside");
          await tx.attempt(() => add(tx.database, "deeper"));
          throw new Error("refused");
        }),
        /refused/,
      );
      await add(tx.database, "after");
    });
    assert.deepEqual(await ids(store), ["after", "before"]);
  });

  test("an error of the database that a command hides is not acknowledged", async (t) => {
    const store = await engine.open(t, { migrations });
    await store.write((tx) => add(tx.database, "x"));
    const hiding = store.write(async (tx) => {
      await tx.attempt(() => add(tx.database, "x"));
    });
    await assert.rejects(hiding);
    assert.deepEqual(await ids(store), ["x"]);
  });

  test("the transaction cannot be used after its command", async (t) => {
    const store = await engine.open(t, { migrations });
    let leaked: Database | null = null;
    await store.write(async (tx) => {
      leaked = tx.database;
    });
    await assert.rejects(async () => leaked !== null && (await add(leaked, "late")));
    assert.deepEqual(await ids(store), []);
  });

  test("fifty commands at once on one row all count", async (t) => {
    const store = await engine.open(t, { migrations });
    await store.write((tx) => add(tx.database, "counter"));
    const increment = () =>
      store.write(async ({ database }) => {
        const { amount } = await things(database)
          .selectFrom("things")
          .select("amount")
          .where("id", "=", "counter")
          .executeTakeFirstOrThrow();
        await things(database)
          .updateTable("things")
          .set({ amount: amount + 1 })
          .where("id", "=", "counter")
          .execute();
      });
    await Promise.all(Array.from({ length: 50 }, increment));
    const { value } = await store.read((db) => things(db).selectFrom("things").select("amount").execute());
    assert.equal(value[0]?.amount, 50);
  });

  test("positions of the event log grow, and a read at a command's position sees it", async (t) => {
    const store = await engine.open(t, { migrations });
    const heard: number[] = [];
    store.onCommit((position) => heard.push(position));
    for (const [index, types] of ["a", "bcd", "e"].entries()) {
      const { position } = await store.write(async (tx) => {
        await add(tx.database, types);
        await tx.appendEvents(eventsNamed(...types));
      });
      assert.ok(heard.some((each) => each >= position));
      const seen = await store.read((db) => things(db).selectFrom("things").selectAll().execute(), {
        atLeast: position,
      });
      assert.equal(seen.value.length, index + 1);
      assert.ok(seen.position >= position);
    }
    assert.deepEqual(await loggedEvents(store), ["1 a", "2 b", "3 c", "4 d", "5 e"]);
    assert.deepEqual(
      heard.toSorted((a, b) => a - b),
      heard,
    );
  });

  test("a schema of a newer version is refused, and a known one is not run twice", async (t) => {
    const store = await engine.open(t, { migrations });
    await store.migrate(migrations);
    await assert.rejects(store.migrate([]), /things\/0001-things/);
  });
});
