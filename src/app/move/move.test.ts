/** Moves on real SQLite and PostgreSQL, with a folder as storage. `npm run prove -- move` uses processes and S3. */

import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { present } from "#base/assert.ts";
import { blobPathsIn } from "#engines/blobs/local/paths.ts";
import { readMove, saveMove } from "#engines/store/move/move-table.ts";
import { tablesOf } from "#engines/store/port.ts";
import { temporaryFolder } from "#engines/store/sqlite/test-store.ts";
import { createTestDatabase } from "#engines/store/testing/postgres-cluster.ts";
import { type BlobTables, heldBlobs } from "#kernel/files/blob-holds.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import { backupFigures } from "../backup/last-backup.ts";
import { backup } from "../commands/backup.ts";
import { restore } from "../commands/restore.ts";
import { type Node, openNode } from "../compose.ts";
import { type Config, readConfig } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { withoutModel } from "../testing/environment.ts";
import { move } from "./command.ts";
import { cancelMove, moveSchool } from "./move.ts";
import { openOldSchool, openOwnStore } from "./places.ts";

const quiet = () => {};
const open = (config: Config) => openNode({ config, log: quiet, webRoot: null });

async function addFile({ kernel }: Node, text: string): Promise<void> {
  const blob = await storeBytes(kernel.services, "mira", Buffer.from(text));
  await kernel.store.write(({ database }) => heldBlobs(database, 0).hold(blob, text));
}

async function demandFiles({ kernel }: Node, texts: readonly string[]): Promise<void> {
  for (const text of texts) {
    const sha256 = hash("sha256", text);
    assert.equal(String(await buffer(await kernel.services.blobs.open(sha256))), text);
  }
}

test("a running school moves to PostgreSQL and back, and its backups restore anywhere", async (t) => {
  await using cleanUp = new AsyncDisposableStack();
  const folder = temporaryFolder(t);
  const database = cleanUp.adopt(await createTestDatabase(), (each) => each.drop());
  const run = async (config: Config) => cleanUp.adopt(await open(config), (node) => node.close());
  const configOf = (name: string, more = {}) =>
    readConfig({
      flags: { data: join(folder, name), "master-key": join(folder, "key"), ...more },
      environment: withoutModel,
      file: null,
    }).config;
  const storage = `file://${join(folder, "storage")}`;
  const small = configOf("a");
  const large = configOf("b", { "database-url": database.url, "blobs-url": storage });
  const toLarge = { "to-database-url": database.url, "to-blobs-url": storage };
  const acknowledged: string[] = [];

  /** Writes until the school refuses. */
  async function moveWhileWriting(node: Node, from: Config, flags: Record<string, string>): Promise<void> {
    const writing = (async () => {
      for (;;) {
        const text = `file ${acknowledged.length}`;
        await addFile(node, text);
        acknowledged.push(text);
        await sleep(50);
      }
    })();
    let output = "";
    await Promise.all([
      assert.rejects(writing, { name: "Unavailable", message: /moving to a new server/ }),
      move(from, flags, (text) => {
        output += text;
      }),
    ]);
    assert.match(
      output,
      /Both are equal.* delete (\S+store and \S+blobs|postgres:\S+ and \S+storage)\. Keep/,
    );
    await assert.rejects(move(from, { ...flags, cancel: "" }, quiet), /already open/);
    await node.close();
  }

  const first = await run(small);
  await addFile(first, "lost");
  await rm(blobPathsIn(dataPathsOf(small).blobs).blob(hash("sha256", "lost")));
  await assert.rejects(move(small, toLarge, quiet), /missing or damaged/);
  await addFile(first, "lost");

  await t.test("a move that another run has taken over writes no more rows", async () => {
    await using places = new AsyncDisposableStack();
    const old = await openOldSchool(small, places);
    const target = await openOwnStore(large, places);
    const takeOver = async () => {
      await target.write((tx) => saveMove(tx.database, { id: "later", state: "arriving", place: "" }));
    };
    const stalled = { ...old, departure: { ...old.departure, record: takeOver } };
    const report = { progress: quiet, done: quiet };
    await assert.rejects(
      moveSchool({ from: small, to: large, old: stalled, target, report, skipsLostFiles: false }),
      /belongs to another move/,
    );
    const copied = await target.read((db) =>
      tablesOf<BlobTables>(db).selectFrom("blobs").selectAll().execute(),
    );
    assert.deepEqual(copied.value, []);
  });

  await t.test("a move that dies during the pause leaves both closed, until it's canceled", async () => {
    await using places = new AsyncDisposableStack();
    const old = await openOldSchool(small, places);
    const target = await openOwnStore(large, places);
    const close: typeof old.departure.close = (state) =>
      old.departure.close(state).then(() => Promise.reject(new Error("killed")));
    const dying = { ...old, departure: { ...old.departure, close } };
    const report = { progress: quiet, done: quiet };
    await assert.rejects(
      moveSchool({ from: small, to: large, old: dying, target, report, skipsLostFiles: false }),
      /killed/,
    );
    await assert.rejects(addFile(first, "refused"), /moving/);
    assert.equal((await readMove(target))?.state, "arriving");
    await cancelMove({ old, target });
    await addFile(first, "accepted again");
    acknowledged.push("accepted again");
  });

  await moveWhileWriting(first, small, toLarge);
  await assert.rejects(open(small), /has moved to postgres:/);
  const second = await run(large);
  await demandFiles(second, acknowledged);

  await t.test(
    "a backup of PostgreSQL is restored on a single node with shared storage, and starts closed",
    async () => {
      const file = join(folder, "school.backup");
      // The node doesn't see the command's folder, as with a job in Kubernetes.
      const figures = () =>
        backupFigures(second.kernel.store, dataPathsOf(configOf("elsewhere")), Date.now());
      await assert.rejects(
        backup({ ...large, masterKey: join(folder, "no.key") }, file, quiet),
        /is missing/,
      );
      const { backup_failure_timestamp_seconds: failedAt, ...others } = await figures();
      assert(failedAt);
      assert.equal(others.backup_success_timestamp_seconds, 0);
      await backup(large, file, quiet);
      assert(Number((await figures()).backup_success_timestamp_seconds) > failedAt);
      const copy = configOf("c", { "blobs-url": storage });
      await restore(copy, { file, keyFrom: dataPathsOf(large).masterKey }, quiet);
      const node = await run(copy);
      await demandFiles(node, acknowledged);
      present(node.kernel.services.restoredCopy.closedSince(), "it is closed");
    },
  );

  await moveWhileWriting(second, large, { "to-data": join(folder, "d") });
  await assert.rejects(open(large), /has moved to/);
  await demandFiles(await run(configOf("d")), acknowledged);
});
