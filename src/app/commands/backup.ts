/** `lyceum backup <file>`: everything except the master key in one encrypted file. The node can be running or stopped. */

import { existsSync } from "node:fs";
import { mkdir, stat } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { present } from "#base/assert.ts";
import { systemClock } from "#base/clock.ts";
import { systemRandom } from "#base/random.ts";
import type { Key } from "#engines/encryption/keys.ts";
import { Unavailable } from "#engines/errors.ts";
import { isStorageFault } from "#engines/store/sqlite/storage-fault.ts";
import { currentKey } from "#kernel/encryption/current-key.ts";
import { backUp } from "../backup/back-up.ts";
import { type BackupNote, noteInDatabase, noteInFolder } from "../backup/last-backup.ts";
import { snapshotInSqlite } from "../backup/other-places.ts";
import { saveBackup } from "../backup/save-backup.ts";
import { backupOfRunningNode } from "../control-socket.ts";
import { openStoreToRead } from "../heavy-reads/read-store.ts";
import { exits } from "../lifecycle/run-node.ts";
import { masterKeysAt, schoolKeysAt } from "../master-key.ts";
import { openOwnStore, placeOf } from "../move/places.ts";
import { openBlobs } from "../open-blobs.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { buildVersion } from "../version.ts";
import { databaseState } from "./database-state.ts";
import { progressLine, sizeText } from "./progress.ts";

/** Runs the backup, and records its success or failure for monitoring, unless the settings don't point to a school. */
export async function backup(config: Config, file: string, say: (text: string) => void): Promise<number> {
  const note = (what: BackupNote, at: number) =>
    saveNote(config, what, at).catch((error: unknown) =>
      say(`Warning: monitoring won't know about this backup. ${error}\n`),
    );
  await requireSchool(config).catch(async (error: unknown) => {
    // If SQLite can't be opened, its folder can still take the note. On PostgreSQL, the note would need the database.
    if (config.databaseUrl === null && !(error instanceof ConfigError))
      await note("lastBackupFailure", systemClock.now());
    throw error;
  });
  try {
    await note("lastBackup", await writeBackup(config, resolve(file), say));
    return exits.ok;
  } catch (error) {
    await note("lastBackupFailure", systemClock.now());
    throw error;
  }
}

async function saveNote(config: Config, note: BackupNote, at: number): Promise<void> {
  if (config.databaseUrl === null) return noteInFolder(dataPathsOf(config), note, at);
  await using cleanUp = new AsyncDisposableStack();
  await noteInDatabase(await openOwnStore(config, cleanUp), note, at);
}

/** Returns the time of the backup. */
async function writeBackup(config: Config, target: string, say: (text: string) => void): Promise<number> {
  const paths = dataPathsOf(config);
  if (existsSync(target)) throw new ConfigError(`${target} already exists. Choose another name.`);
  const key = await keyForBackup(config);
  await mkdir(dirname(target), { recursive: true });
  const progress = progressLine(say);
  try {
    const running = config.databaseUrl === null ? await backupOfRunningNode(paths.data) : null;
    const manifest = await saveBackup({
      archive: running ?? ownBackup(config, progress.show, say),
      key,
      target,
      onProgress: (step, bytes) => progress.show(`${step} ${sizeText(bytes)}`),
    });
    progress.end();
    const rows = Object.values(manifest.rows).reduce((sum, count) => sum + count, 0);
    say(
      `Created ${target}: ${rows} rows, ${manifest.files.length - 1} files, ${sizeText((await stat(target)).size)}. Everything was checked.\n`,
    );
    say(
      `The backup is encrypted, and can't be restored without ${paths.masterKey}. Keep a copy of that file somewhere else.\n`,
    );
    return manifest.createdAt;
  } catch (error) {
    progress.end();
    throw explained(error, target, paths.data);
  }
}

function explained(error: unknown, target: string, data: string): unknown {
  if (isStorageFault(error))
    return new Unavailable(
      `No backup was created (${error.message}). Check the free space in ${dirname(target)}, and in ${data}, which needs room for a copy of the database.`,
    );
  if (error instanceof Error && "code" in error && error.code === "ECONNRESET")
    return new Unavailable(
      "No backup was created, because the node or its storage broke it off. Read the node's log, or run: lyceum doctor",
    );
  return error;
}

async function openToRead(config: Config, cleanUp: AsyncDisposableStack) {
  const url = config.databaseUrl;
  const source =
    url === null
      ? ({ engine: "sqlite", folder: dataPathsOf(config).store } as const)
      : ({ engine: "postgres", url } as const);
  return { ...cleanUp.adopt(await openStoreToRead(source), (store) => store.close()), engine: source.engine };
}

async function requireSchool(config: Config): Promise<void> {
  const paths = dataPathsOf(config);
  if (config.databaseUrl === null && !existsSync(paths.store))
    throw new ConfigError(`There is no school in ${paths.data}. Choose its folder with --data.`);
  await using cleanUp = new AsyncDisposableStack();
  const state = await databaseState(await openToRead(config, cleanUp));
  if (state.kind === "empty")
    throw new ConfigError(`There is no school in ${placeOf(config)}. Check the settings.`);
  if (state.kind === "arriving") throw new ConfigError(`No backup was created. ${state.problem}`);
}

/** Checks the key file against the school first. A backup under a wrong key would look fine until it's needed. */
async function keyForBackup(config: Config): Promise<Key> {
  await using cleanUp = new AsyncDisposableStack();
  const store = await openToRead(config, cleanUp);
  const { files } = await schoolKeysAt(dataPathsOf(config).masterKey, store);
  const { value: current } = await store.read((database) => currentKey(database, files));
  return present(current, "a key file has a key");
}

/** Backs up a stopped node or a school on PostgreSQL, by opening its store. */
async function* ownBackup(
  config: Config,
  progress: (text: string) => void,
  say: (text: string) => void,
): AsyncGenerator<Uint8Array> {
  await using cleanUp = new AsyncDisposableStack();
  const school = await openOwnStore(config, cleanUp);
  const state = await databaseState(school);
  // Backing up a database that the school has left is still allowed, as a fallback in case the new database is lost.
  if (state.kind === "moved")
    say(
      "Warning: the school has moved away from this database, so this backup has no work from after the move.\n",
    );
  const masterKeys = masterKeysAt(dataPathsOf(config).masterKey);
  const dependencies = {
    config,
    store: school,
    masterKeys,
    clock: systemClock,
    random: systemRandom,
    log: () => {},
  };
  const blobs = cleanUp.adopt(await openBlobs(dependencies), (each) => each.close());
  const store =
    school.engine === "sqlite" ? school : await snapshotInSqlite(config, school, cleanUp, progress);
  yield* backUp({
    store,
    blobs,
    scratchFolder: dataPathsOf(config).data,
    version: buildVersion(),
    now: systemClock.now(),
  });
}
