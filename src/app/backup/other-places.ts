/**
 * Backups of schools on PostgreSQL or S3. A backup always holds a SQLite database and the files, so it can be restored
 * in any size. The rows and files are copied and compared like in a move.
 */

import { randomUUID } from "node:crypto";
import { mkdir, rm } from "node:fs/promises";
import { sql } from "kysely";
import { folderBucket } from "#engines/blobs/bucket/folder.ts";
import { hasClosed, readMove, saveMove } from "#engines/store/move/move-table.ts";
import { continueEventLog, readEventLogTail } from "#engines/store/move/tables.ts";
import { type Store, tablesOf } from "#engines/store/port.ts";
import { openSqliteReader } from "#engines/store/sqlite/reader.ts";
import { blobEncryptionOf } from "#kernel/encryption/current-key.ts";
import { blobKey } from "#kernel/files/shared/school-folder.ts";
import { storageTables } from "#kernel/files/shared/tables.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { sizeText } from "../commands/progress.ts";
import { masterKeysAt } from "../master-key.ts";
import { FileCopy, type FilePlace } from "../move/file-copy.ts";
import { openTarget } from "../move/move.ts";
import { openNewFiles, openOwnStore, prepareTarget } from "../move/places.ts";
import { RowCopy, type RowSource, rowSource } from "../move/row-copy.ts";
import type { Config } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { slices } from "../slices.ts";
import { scratchFolderIn } from "./leftovers.ts";
import type { Manifest } from "./manifest.ts";

type Progress = (text: string) => void;

/** The settings of a single node in a temporary folder inside the data folder. */
export async function scratchSchool(config: Config, cleanUp: AsyncDisposableStack): Promise<Config> {
  const { data: parent, masterKey } = dataPathsOf(config);
  await mkdir(parent, { recursive: true, mode: 0o700 });
  const data = await scratchFolderIn(parent);
  cleanUp.defer(() => rm(data, { recursive: true, force: true }));
  return { ...config, data, masterKey, databaseUrl: null, blobsUrl: null, logArchive: null };
}

/** A temporary SQLite store with the rows of one snapshot of `school`. */
export async function snapshotInSqlite(
  config: Config,
  school: Store,
  cleanUp: AsyncDisposableStack,
  progress: Progress,
): Promise<Store> {
  const copy = await openOwnStore(await scratchSchool(config, cleanUp), cleanUp);
  await copy.migrate(migrationsOf(slices));
  const { value: tail } = await school.read(async (database) => {
    await copyRows({ engine: school.engine, read: (work) => work(database) }, copy, progress);
    return readEventLogTail(database, school.engine);
  });
  await copy.write((tx) => continueEventLog(tx, copy.engine, tail));
  return copy;
}

/** Refuses a database that isn't empty, before anything is unpacked. */
export async function openRestoreTarget(config: Config, cleanUp: AsyncDisposableStack): Promise<Store> {
  const store = await openOwnStore(config, cleanUp);
  await prepareTarget(store, config);
  return store;
}

/** Copies the school that was restored in `unpacked` into PostgreSQL. Like every restored school, it starts closed. */
export async function fillDatabase(
  unpacked: Config,
  config: Config,
  target: Store,
  progress: Progress,
): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const restored = await openOwnStore(unpacked, cleanUp);
  await restored.migrate(migrationsOf(slices));
  const arrival = { id: randomUUID(), place: "a backup" };
  await target.write(async ({ database }) => {
    await saveMove(database, { ...arrival, state: "arriving" });
    if (target.origin === null) await sql`delete from store_origin`.execute(tablesOf(database));
  });
  // This records that the database is a restored copy.
  await target.migrate(migrationsOf(slices));
  await copyFiles(unpacked, restored, await openNewFiles(config, target, cleanUp), progress);
  await copyRows(rowSource(restored), target, progress);
  await openTarget(rowSource(restored), target, arrival);
}

/** Moves the files of a school that was just restored from the data folder to the shared storage in its settings. */
export async function moveFilesToStorage(config: Config, progress: Progress): Promise<void> {
  const { store: folder, blobs } = dataPathsOf(config);
  try {
    await using cleanUp = new AsyncDisposableStack();
    const store = await openOwnStore({ ...config, logArchive: null }, cleanUp);
    await store.migrate(migrationsOf(slices));
    const storage = await openNewFiles(config, store, cleanUp);
    await copyFiles(config, store, storage, progress);
    if (storage.bucket.location !== blobs) await rm(blobs, { recursive: true });
  } catch (error) {
    // No one should start a school that has only some of its files.
    for (const each of [folder, blobs]) await rm(each, { recursive: true, force: true });
    throw error;
  }
}

/** Clears a restored school's records of shared storage and of having moved away. Both describe the original, not this copy. */
export async function forgetOldPlace(config: Config, { rows }: Manifest): Promise<void> {
  const reader = openSqliteReader({ folder: dataPathsOf(config).store });
  const move = await readMove({ ...reader, engine: "sqlite" }).finally(() => reader.close());
  if (!hasClosed(move) && !rows.blob_storage) return;
  await using cleanUp = new AsyncDisposableStack();
  const store = await openOwnStore({ ...config, logArchive: null }, cleanUp);
  await store.departure?.reopen(move?.id ?? null);
  await store.write(async ({ database }) => {
    for (const table of storageTables) await sql`delete from ${sql.table(table)}`.execute(tablesOf(database));
  });
}

async function copyRows(source: RowSource, target: Store, progress: Progress): Promise<void> {
  const rows = await RowCopy.between(source, target);
  await rows.copyAll((table) => progress(`Copying ${rows.hash.rows} rows, now ${table}`));
  await rows.finish();
}

/** Copies the restored files to shared storage. Missing ones aren't reported here, because the restore has already done that. */
async function copyFiles(
  unpacked: Config,
  store: Store,
  storage: FilePlace,
  progress: Progress,
): Promise<void> {
  const own = { bucket: folderBucket(dataPathsOf(unpacked).blobs), keyOf: blobKey };
  const encryption = blobEncryptionOf(store, masterKeysAt(dataPathsOf(unpacked).masterKey));
  const files = new FileCopy(rowSource(store), { source: own, target: storage, encryption });
  await files.copyAll(() => progress(`Copying ${files.files} files, ${sizeText(files.bytes)}`));
}
