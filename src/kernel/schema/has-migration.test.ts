import assert from "node:assert/strict";
import { test } from "node:test";
import type { Database, Migration } from "#engines/store/port.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { hasMigration } from "./has-migration.ts";

const stars: Migration = {
  name: "stars/0001-stars",
  up: (schema) => [schema.createTable("stars").addColumn("id", "text", (column) => column.primaryKey())],
};

eachEngine("migrations", (engine) => {
  test("commands and reads know which have run, also of slices that aren't loaded", async (t) => {
    const store = await engine.open(t);
    await store.migrate([stars]);
    const ask = async (database: Database) => [
      await hasMigration(database, stars.name),
      await hasMigration(database, "planets/0001-planets"),
    ];
    assert.deepEqual((await store.read(ask)).value, [true, false]);
    assert.deepEqual((await store.write(({ database }) => ask(database))).value, [true, false]);
  });
});
