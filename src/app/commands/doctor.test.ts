/** What `lyceum doctor` says about ports and about databases without a school. Its other findings are tested with backups and the master key. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { saveMove } from "#engines/store/move/move-table.ts";
import { createTestDatabase } from "#engines/store/testing/postgres-cluster.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { noteInFolder } from "../backup/last-backup.ts";
import { openOwnStore } from "../move/places.ts";
import { readConfig } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { withoutModel } from "../testing/environment.ts";
import { backup } from "./backup.ts";
import { examine } from "./doctor.ts";

test("a port in use is only blamed on another program if the node can't be running", async (t) => {
  const data = await mkdtemp(join(tmpdir(), "lyceum-doctor-"));
  const database = await createTestDatabase();
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(async () => {
    server.close();
    await database.drop();
    await rm(data, { recursive: true });
  });
  const { port } = server.address() as AddressInfo;
  const flags = { data, host: "127.0.0.1", "http-port": String(port), "grpc-port": "0" };
  const { config } = readConfig({ flags, environment: withoutModel, file: null });
  const saidWith = async (databaseUrl: string | null) =>
    (await examine({ ...config, databaseUrl })).find(({ message }) => message.startsWith("Port"))?.message;

  assert.match((await saidWith(null)) ?? "", /used by another program/);
  assert.match((await saidWith(database.url)) ?? "", /fine if this node is running/);
});

test("doctor warns about an unfinished update, and about a failed backup until one succeeds", async () => {
  await using cleanUp = new AsyncDisposableStack();
  const data = await mkdtemp(join(tmpdir(), "lyceum-doctor-"));
  cleanUp.defer(() => rm(data, { recursive: true }));
  const { config } = readConfig({ flags: { data }, environment: withoutModel, file: null });
  await (await openOwnStore(config, cleanUp)).migrate(migrationsOf([]));
  const said = async () => JSON.stringify(await examine(config));

  await noteInFolder(dataPathsOf(config), "lastBackupFailure", 5_000);
  assert.match(await said(), /hasn't been updated.*The last backup failed/);
  await noteInFolder(dataPathsOf(config), "lastBackup", 6_000);
  assert.doesNotMatch(await said(), /The last backup failed/);
});

for (const engine of ["sqlite", "postgres"] as const)
  test(`doctor and backup don't vouch for a database that is empty, half filled or left behind (${engine})`, async () => {
    await using cleanUp = new AsyncDisposableStack();
    const data = await mkdtemp(join(tmpdir(), "lyceum-doctor-"));
    cleanUp.defer(() => rm(data, { recursive: true }));
    const database = engine === "postgres" ? await createTestDatabase() : null;
    cleanUp.defer(() => database?.drop());
    const flags = {
      data,
      "http-port": "0",
      "grpc-port": "0",
      ...(database && { "database-url": database.url }),
    };
    const { config } = readConfig({ flags, environment: withoutModel, file: null });
    const file = join(data, "school.backup");
    async function assertOnlyProblem(words: RegExp): Promise<void> {
      const [first, ...others] = (await examine(config)).filter(({ level }) => level !== "ok");
      assert.equal(first?.level, "error");
      assert.match(first.message, words);
      assert.deepEqual(others, []);
    }
    async function setMove(state: "arriving" | "moved"): Promise<void> {
      await using opened = new AsyncDisposableStack();
      const store = await openOwnStore(config, opened);
      await store.migrate(migrationsOf([]));
      await store.write(({ database }) => saveMove(database, { id: "move", state, place: "elsewhere" }));
    }

    await assertOnlyProblem(/There is no school in .* lyceum serve/);
    await assert.rejects(
      backup(config, file, () => {}),
      /There is no school in/,
    );

    await setMove("arriving");
    await assertOnlyProblem(/hasn't completely arrived from elsewhere.* run it again/);
    await assert.rejects(
      backup(config, file, () => {}),
      /hasn't completely arrived/,
    );
    assert.equal(existsSync(file), false);

    await setMove("moved");
    await assertOnlyProblem(/has moved to elsewhere/);

    if (engine !== "sqlite") return;
    const { store, lastBackupFailure } = dataPathsOf(config);
    assert.equal(existsSync(lastBackupFailure), false);
    for (const entry of await readdir(store, { withFileTypes: true }))
      if (entry.isFile()) await writeFile(join(store, entry.name), "A damaged disk left this.");
    await assert.rejects(backup(config, file, () => {}));
    assert(existsSync(lastBackupFailure));
  });
