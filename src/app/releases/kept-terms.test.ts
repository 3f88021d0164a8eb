/** This version opens each release's school with a term's work, on both databases, and has all of it. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { sql } from "kysely";
import { continueEventLog, readEventLogTail } from "#engines/store/move/tables.ts";
import { type Store, tablesOf } from "#engines/store/port.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { createTestDatabase } from "#engines/store/testing/postgres-cluster.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { openOwnStore } from "../move/places.ts";
import { RowCopy, rowSource } from "../move/row-copy.ts";
import { slices } from "../slices.ts";
import { afterUpdate, configOf, unpack } from "./kept-school.ts";
import { keptTerms } from "./kept-terms.ts";
import type { KeptTerm } from "./term/kept-term.ts";

async function valuesOf(store: Store, query: string): Promise<string[]> {
  const { value } = await store.read((database) =>
    sql.raw<{ value: string }>(query).execute(tablesOf(database)),
  );
  return value.rows.map((row) => row.value);
}

const filesOf = async (store: Store) =>
  new Set(await valuesOf(store, "select sha256 as value from blob_holders"));

/** Gives `target` the tables that the old school has, and its rows. */
async function copyUnchanged(old: Store, target: Store): Promise<void> {
  const applied = await valuesOf(old, "select name as value from _migrations");
  await target.migrate(migrationsOf(slices).filter(({ name }) => applied.includes(name)));
  const rows = await RowCopy.between(rowSource(old), target);
  await rows.copyAll(() => {});
  await rows.finish();
  const { value: tail } = await old.read((database) => readEventLogTail(database, old.engine));
  await target.write((tx) => continueEventLog(tx, target.engine, tail));
}

eachEngine("an update", (engine) => {
  for (const term of keptTerms)
    test(`from ${term.release} keeps every grade, total, history and file`, async (t) => {
      const folder = await mkdtemp(join(tmpdir(), "lyceum-term-"));
      t.after(() => rm(folder, { recursive: true, force: true }));
      const kept = await unpack<KeptTerm>(term.zip, folder);
      const database = engine.name === "postgres" ? await createTestDatabase() : null;
      t.after(() => database?.drop());
      const settings = database === null ? {} : { LYCEUM_DATABASE_URL: database.url };

      const oldStores = new AsyncDisposableStack();
      const old = await openOwnStore(configOf(folder), oldStores);
      const files = await filesOf(old);
      if (database !== null)
        await copyUnchanged(old, await openOwnStore(configOf(folder, settings), oldStores));
      await oldStores.disposeAsync();
      assert(files.size > 0);

      await afterUpdate(
        folder,
        kept.now,
        async (school) => {
          assert.equal(school.kernel.store.engine, engine.name);
          await term.compare(school, kept);
          assert.deepEqual(files.difference(await filesOf(school.kernel.store)), new Set());
          for (const sha256 of files) {
            const file = await school.kernel.services.blobs.open(sha256);
            assert.equal(hash("sha256", await buffer(file)), sha256);
          }
        },
        settings,
      );
    });
});
