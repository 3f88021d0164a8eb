import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { DataFolderRefused } from "../folder-refused.ts";
import { eventsNamed, eventTableMigration, loggedEvents } from "../testing/event-table.ts";
import { openSqliteStore } from "./open.ts";
import { addNote, smallLimits as limits, noteIds, notesMigration, temporaryFolder } from "./test-store.ts";

test("what was written is read back, also after the store is closed and opened again", async (t) => {
  const folder = temporaryFolder(t);
  const migrations = [notesMigration, eventTableMigration];
  const store = await openSqliteStore({ folder, limits });
  await store.migrate(migrations);
  const written = await store.write(async (tx) => {
    await addNote(tx.database, "a");
    await tx.appendEvents(eventsNamed("a", "b"));
  });
  assert.deepEqual(written, { value: undefined, position: 4 });
  assert.deepEqual(await store.read(noteIds), { value: ["a"], position: 4 });
  await store.close();

  const again = await openSqliteStore({ folder, limits });
  await again.migrate(migrations);
  // The first entry after each start begins a new term.
  assert.equal(again.status().position, 5);
  await again.write((tx) => tx.appendEvents(eventsNamed("c")));
  assert.deepEqual(await loggedEvents(again), ["1 a", "2 b", "3 c"]);
  await again.close();
});

test("a folder that another process holds is refused, and free again once that one has died", async (t) => {
  const folder = temporaryFolder(t);
  const store = await openSqliteStore({ folder, limits });
  await assert.rejects(openSqliteStore({ folder, limits }), (error: Error) => {
    assert.ok(error instanceof DataFolderRefused);
    assert.match(
      error.message,
      new RegExp(`in use by another Lyceum process \\(process ${process.pid}\\). Stop`),
    );
    return true;
  });
  await store.close();
  await (await openSqliteStore({ folder, limits })).close();
});

test("a folder of a newer Lyceum is refused and left alone", async (t) => {
  const folder = temporaryFolder(t);
  await (await openSqliteStore({ folder, limits })).close();
  fs.writeFileSync(join(folder, "CURRENT"), "lyceum-store 4\nsomething new\n");
  await assert.rejects(openSqliteStore({ folder, limits }), /newer version of Lyceum \(format 4\)/);
  fs.writeFileSync(join(folder, "CURRENT"), "rubbish");
  await assert.rejects(openSqliteStore({ folder, limits }), /CURRENT is damaged/);
  fs.writeFileSync(join(folder, "CURRENT"), "lyceum-store 3\ngen-7\n");
  await assert.rejects(openSqliteStore({ folder, limits }), /gen-7, which has no database/);
});

test("migrations that this version does not know, or that were changed, are refused by name", async (t) => {
  const folder = temporaryFolder(t);
  const store = await openSqliteStore({ folder, limits });
  await store.migrate([notesMigration]);
  await assert.rejects(store.migrate([]), /newer version of Lyceum \(notes\/0001-notes\)/);
  await assert.rejects(
    store.migrate([
      {
        name: notesMigration.name,
        up: (schema) => notesMigration.up(schema).slice(0, 1),
      },
    ]),
    /changed after they had run.*notes\/0001-notes/,
  );
  await store.close();
});

test("a folder that holds something else is not taken for a store", async (t) => {
  const folder = temporaryFolder(t);
  fs.mkdirSync(folder);
  fs.writeFileSync(join(folder, "thesis.docx"), "years of work");
  await assert.rejects(openSqliteStore({ folder, limits }), /thesis\.docx.*Choose an empty folder/);
  assert.equal(fs.readFileSync(join(folder, "thesis.docx"), "utf8"), "years of work");
});

test("a first start that died half-way is begun again", async (t) => {
  const folder = temporaryFolder(t);
  await (await openSqliteStore({ folder, limits })).close();
  // It crashes when only the first generation and the log exist.
  for (const name of ["CURRENT", "snapshots", "incoming"])
    fs.rmSync(join(folder, name), { recursive: true, force: true });
  const store = await openSqliteStore({ folder, limits });
  await store.migrate([notesMigration]);
  assert.deepEqual((await store.read(noteIds)).value, []);
  await store.close();
});
