/** Data from before 0.3 or from a later release is refused in two sentences, and stays exactly as it was. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { hash } from "node:crypto";
import fs from "node:fs";
import { dirname, join } from "node:path";
import { Readable } from "node:stream";
import { type TestContext, test } from "node:test";
import { systemClock as clock } from "#base/clock.ts";
import { systemRandom as random } from "#base/random.ts";
import { openPostgresStore } from "#engines/store/postgres/open.ts";
import { openSqliteStore } from "#engines/store/sqlite/open.ts";
import { notesMigration, smallLimits, temporaryFolder } from "#engines/store/sqlite/test-store.ts";
import { createTestDatabase } from "#engines/store/testing/postgres-cluster.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { writeArchive } from "../backup/archive.ts";
import { databaseName, migrationsName } from "../backup/manifest.ts";
import { restore } from "../commands/restore.ts";
import { masterKeyAt } from "../master-key.ts";
import { move } from "../move/command.ts";
import { readConfig } from "../settings/config.ts";
import { bareEnvironment } from "../testing/environment.ts";
import { requireKnownRelease } from "./other-releases.ts";

const earlier = /^The .* is from a version of Lyceum before 0\.3, so [^.]+\. [^.]+\.$/;
const later = /^The .* is from a newer version of Lyceum \(notes\/0001-notes\), so [^.]+\. [^.]+\.$/;
const known = migrationsOf([]);
const emptyFolder = (t: TestContext) => dirname(temporaryFolder(t));
const quiet = () => {};
const configOf = (flags: Record<string, string>) => readConfig({ flags, environment: {}, file: null }).config;

function bytesIn(folder: string): string[] {
  return fs.readdirSync(folder, { recursive: true, withFileTypes: true }).map((entry) => {
    const path = join(entry.parentPath, entry.name);
    return `${path} ${entry.isFile() ? hash("sha1", fs.readFileSync(path)) : ""}`;
  });
}

function assertRefused(words: readonly string[], message: RegExp): void {
  const main = join(import.meta.dirname, "../main.ts");
  const options = { env: bareEnvironment, encoding: "utf8", timeout: 60_000 } as const;
  const { status, stderr } = spawnSync(process.execPath, [main, ...words], options);
  assert.match(stderr.trim(), message, words.join(" "));
  assert.notEqual(status, 0);
}

/** A folder that a later release has closed, and one in which its migration is only in the write-ahead log. */
async function laterFolders(t: TestContext) {
  const [closed, crashed] = [emptyFolder(t), emptyFolder(t)];
  const store = await openSqliteStore({ folder: join(closed, "store"), limits: smallLimits });
  await store.migrate(known);
  // Until its migration has run, a node can go back.
  await requireKnownRelease(configOf({ data: closed }));
  await store.migrate([...known, notesMigration]);
  fs.cpSync(closed, crashed, { recursive: true });
  await store.close();
  return { closed, crashed };
}

test("commands leave a folder from before 0.3 alone", async (t) => {
  const { crashed: data } = await laterFolders(t);
  fs.writeFileSync(join(data, "store/CURRENT"), "lyceum-store 2\ngen-1\n");
  fs.rmSync(join(data, "store/lock.db"));
  const before = bytesIn(data);
  for (const words of [["serve"], ["doctor"], ["backup", join(data, "backup")], ["master-key", "add"]])
    assertRefused([...words, "--data", data], earlier);
  await assert.rejects(openSqliteStore({ folder: join(data, "store") }), { message: earlier });
  await assert.rejects(move(configOf({ data: emptyFolder(t) }), { "to-data": data }, quiet), {
    message: earlier,
  });
  assert.deepEqual(bytesIn(data), before);
});

test("a folder from a later release is left alone, however it was closed", async (t) => {
  const { closed, crashed } = await laterFolders(t);
  const withoutIndex = emptyFolder(t);
  fs.cpSync(crashed, withoutIndex, { recursive: true, filter: (path) => !path.endsWith("-shm") });
  for (const data of [closed, crashed, withoutIndex]) {
    const before = bytesIn(data);
    assertRefused(["serve", "--data", data], later);
    assert.deepEqual(bytesIn(data), before);
  }
});

for (const [age, message, migrations, firstFile] of [
  ["before 0.3", earlier, [notesMigration], databaseName],
  ["a later release", later, [...known, notesMigration], migrationsName],
] as const) {
  test(`a PostgreSQL database from ${age} is left alone`, async (t) => {
    const { url, drop, query } = await createTestDatabase();
    t.after(drop);
    const store = await openPostgresStore({ url, clock, log: { error: quiet } });
    await store.migrate(migrations).finally(() => store.close());
    const dump = async () =>
      (await query("select database_to_xml_and_xmlschema(true, false, '')::text")).rows;
    const [before, data] = [await dump(), emptyFolder(t)];
    assertRefused(["serve", "--data", data, "--database-url", url], message);
    assert.deepEqual(await dump(), before);
    assert.deepEqual(bytesIn(data), []);
  });

  test(`a backup from ${age} is refused before its key is copied`, async (t) => {
    const folder = emptyFolder(t);
    const [file, keyFrom] = [join(folder, "school.backup"), join(folder, "master.key")];
    const text = Buffer.from(migrations.map(({ name }) => name).join("\n"));
    const entry = { name: firstFile, bytes: text.length, content: Readable.from([text]) };
    await fs.promises.writeFile(file, writeArchive(Readable.from([entry]), 0));
    await masterKeyAt({ file: keyFrom, random, isSchoolNew: true });
    const before = bytesIn(folder);
    await assert.rejects(restore(configOf({ data: join(folder, "data") }), { file, keyFrom }, quiet), {
      message,
    });
    assert.deepEqual(bytesIn(folder), before);
  });
}
