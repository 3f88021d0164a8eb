/**
 * `lyceum restore <file>`: restores a backup into an empty data folder or database. With the log archive, also up to a later time.
 */

import { existsSync } from "node:fs";
import { systemClock } from "#base/clock.ts";
import { systemRandom } from "#base/random.ts";
import { openLocalBlobStore } from "#engines/blobs/local/open.ts";
import { KeyMissing } from "#engines/encryption/keys.ts";
import { openSqliteReader } from "#engines/store/sqlite/reader.ts";
import type { RestoredToMoment, Until } from "#engines/store/sqlite/restore/restore-to-moment.ts";
import { blobEncryptionOf } from "#kernel/encryption/current-key.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { usedBlobs } from "../backup/back-up.ts";
import { type BackupFile, keyOfBackup } from "../backup/backup-file.ts";
import {
  fillDatabase,
  forgetOldPlace,
  moveFilesToStorage,
  openRestoreTarget,
  scratchSchool,
} from "../backup/other-places.ts";
import { type LaterMoment, requireEmpty, requireKnownBackup, restoreBackup } from "../backup/restore.ts";
import { takeFilesFrom } from "../backup/take-files.ts";
import { exits } from "../lifecycle/run-node.ts";
import { keepMasterKeys, keyNeeded, masterKeysAt, readKeyFile } from "../master-key.ts";
import { placeOf } from "../move/places.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { type DataPaths, dataPathsOf } from "../settings/data-paths.ts";
import { slices } from "../slices.ts";
import { progressLine, sizeText } from "./progress.ts";

export interface RestoreOptions {
  readonly file: string;
  /** A time, a position or `latest`. Default: the time of the backup. */
  readonly to?: string | undefined;
  /** A data folder or its `blobs` folder, for files that are newer than the backup. */
  readonly filesFrom?: string | undefined;
  /** A copy of the master key file. The restored school gets its own copy. */
  readonly keyFrom?: string | undefined;
}

export async function restore(
  config: Config,
  options: RestoreOptions,
  say: (text: string) => void,
): Promise<number> {
  for (const path of [options.file, options.keyFrom])
    if (path !== undefined && !existsSync(path)) throw new ConfigError(`${path} doesn't exist.`);
  const paths = dataPathsOf(config);
  const moment = laterMoment(config, options);
  const file = await openBackup(options, paths.masterKey);
  if (options.keyFrom !== undefined) {
    if (config.databaseUrl === null) await requireEmpty(paths.data);
    await keepMasterKeys(paths.masterKey, readKeyFile(options.keyFrom));
  }
  const progress = progressLine(say);
  await using cleanUp = new AsyncDisposableStack();
  cleanUp.defer(progress.end);
  const database = config.databaseUrl === null ? null : await openRestoreTarget(config, cleanUp);
  // Every backup holds a SQLite database. For PostgreSQL, it's restored into a temporary folder first, and copied from there.
  const unpacked = database === null ? config : await scratchSchool(config, cleanUp);
  const restored = await restoreBackup(
    file,
    dataPathsOf(unpacked),
    (bytes) => progress.show(`Restoring ${sizeText(bytes)}`),
    moment,
  );
  progress.end();
  const { added, manifest } = restored;
  const notes = added === null ? [] : describeAdded(added).map((line) => `${line}\n`);
  if (added !== null)
    await completeFiles(dataPathsOf(unpacked), options.filesFrom ?? null, (line) => notes.push(line));
  await forgetOldPlace(unpacked, manifest);
  if (database !== null) await fillDatabase(unpacked, config, database, progress.show);
  else if (config.blobsUrl !== null) await moveFilesToStorage(config, progress.show);
  progress.end();
  const made = new Date(manifest.createdAt).toISOString();
  say(
    `Restored ${restored.rows} rows and ${restored.files} files into ${placeOf(config)}, as of ${made}. Everything was checked.\n`,
  );
  for (const note of notes) say(note);
  say("The school starts closed. An admin can open it in the web app, or with: lyceum system open-school\n");
  if (!existsSync(paths.masterKey))
    say(
      `Now copy the school's master key to ${paths.masterKey}. Backups don't include it, and the school can't start without it.\n`,
    );
  return exits.ok;
}

/** Refuses a backup whose key isn't there or that is from another release, before anything is changed. */
async function openBackup({ file: path, keyFrom }: RestoreOptions, ownKeyFile: string): Promise<BackupFile> {
  const keyFile = keyFrom ?? ownKeyFile;
  const file = { path, keys: masterKeysAt(keyFile).files };
  await keyOfBackup(file).catch((error: unknown) => {
    throw error instanceof KeyMissing
      ? keyNeeded(error, { file: path, keyFile, option: "--key-from" })
      : error;
  });
  await requireKnownBackup(file, migrationsOf(slices));
  return file;
}

function describeAdded({ ms, replayed, restoredAt, unreachableUntil }: RestoredToMoment): readonly string[] {
  const timeOf = (each: number) => new Date(each).toISOString();
  return [
    ms === null
      ? "The archive has no later changes."
      : `Added ${replayed === 1 ? "1 change" : `${replayed} changes`} from the archive, up to ${timeOf(ms)}.`,
    ...restoredAt.map((each) => `This includes the work after the school was restored on ${timeOf(each)}.`),
    ...(unreachableUntil === null
      ? []
      : [
          `The archive also has work up to ${timeOf(unreachableUntil)} that can't be added to this backup, because the school had been restored to an earlier time. To get that work, restore an older backup, or one created after it.`,
        ]),
  ];
}

function laterMoment(config: Config, { to, filesFrom }: RestoreOptions): LaterMoment | null {
  if (to === undefined) {
    if (filesFrom !== undefined) throw new ConfigError("Use --files-from only together with --to.");
    return null;
  }
  if (config.logArchive === null)
    throw new ConfigError("To restore to a later time, add the folder with the log: --log-archive <folder>");
  return { archiveFolder: config.logArchive, until: untilOf(to) };
}

/** `2026-11-21T10:00Z`, `latest`, or a position. */
export function untilOf(text: string): Until {
  if (text === "latest") return "latest";
  if (/^\d{1,15}$/.test(text)) return { index: Number(text) };
  const ms = Date.parse(text);
  if (!/^\d{4}-\d{2}-\d{2}T.*(Z|[+-]\d{2}:\d{2})$/.test(text) || Number.isNaN(ms))
    throw new ConfigError(
      `--to must be a time with its time zone, such as 2026-11-21T10:00Z, a position, or latest, not "${text}".`,
    );
  return { ms };
}

/** Files that are newer than the backup aren't in it. Copies them from another folder, or lists the missing ones. */
async function completeFiles(
  paths: DataPaths,
  from: string | null,
  say: (text: string) => void,
): Promise<void> {
  const store = openSqliteReader({ folder: paths.store });
  const encryption = {
    ...blobEncryptionOf(store, masterKeysAt(paths.masterKey)),
    cacheFolder: paths.fileCache,
  };
  const blobs = await openLocalBlobStore({
    folder: paths.blobs,
    encryption,
    clock: systemClock,
    random: systemRandom,
  });
  try {
    const wanted = (await usedBlobs(store)).filter(({ holders }) => holders > 0);
    const { taken, missing } = await takeFilesFrom(blobs, wanted, { from, encryption });
    if (taken > 0)
      say(
        `Copied ${taken === 1 ? "1 file that was" : `${taken} files that were`} uploaded after the backup, from ${from}.\n`,
      );
    if (missing.length > 0)
      say(
        `${missing.length === 1 ? "1 file that was uploaded after the backup is" : `${missing.length} files that were uploaded after the backup are`} missing. Run the command again with an empty folder and --files-from <the data folder of a node that has them>. The first missing file: ${missing[0]}\n`,
      );
  } finally {
    await blobs.close();
    await store.close();
  }
}
