/** `lyceum backup <file>`: everything except the master key in one file. The node can be running or stopped. */

import { createWriteStream, existsSync } from "node:fs";
import { mkdir, rename, rm, stat } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { systemClock } from "#base/clock.ts";
import { systemRandom } from "#base/random.ts";
import { openLocalBlobStore } from "#engines/blobs/local/open.ts";
import { openSqliteStore } from "#engines/store/sqlite/open.ts";
import { backUp } from "../backup/back-up.ts";
import { noteBackup } from "../backup/last-backup.ts";
import { checkBackup } from "../backup/restore.ts";
import { backupOfRunningNode } from "../control-socket.ts";
import { exits } from "../lifecycle/run-node.ts";
import { logArchiveKeepMs } from "../open-store.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { type DataPaths, dataPathsOf } from "../settings/data-paths.ts";
import { version } from "../version.ts";
import { progressLine, sizeText } from "./progress.ts";

/** Writes the backup, reads it again to check every hash, and only then gives it its name. */
export async function backup(config: Config, file: string, say: (text: string) => void): Promise<number> {
  if (config.databaseUrl !== null)
    throw new ConfigError(
      "This school uses PostgreSQL. Back up the database with its own tools (pg_dump), and copy the folder of files.",
    );
  const paths = dataPathsOf(config);
  const target = resolve(file);
  if (existsSync(target)) throw new ConfigError(`${target} already exists. Choose another name.`);
  if (!existsSync(paths.store))
    throw new ConfigError(`There is no school in ${paths.data}. Choose its folder with --data.`);
  await mkdir(dirname(target), { recursive: true });
  const draft = `${target}.part`;
  const progress = progressLine(say);
  try {
    const running = await backupOfRunningNode(paths.data);
    const source = running ?? ownBackup(config, paths);
    await pipeline(
      Readable.from(
        counted(source, (bytes) => progress.show(`Writing ${sizeText(bytes)}`)),
        { objectMode: false },
      ),
      createWriteStream(draft, { mode: 0o600, flush: true }),
    );
    const manifest = await checkBackup(draft, (bytes) => progress.show(`Checking ${sizeText(bytes)}`));
    await rename(draft, target);
    await noteBackup(paths, manifest.createdAt);
    progress.end();
    const rows = Object.values(manifest.rows).reduce((sum, count) => sum + count, 0);
    say(
      `Created ${target}: ${rows} rows, ${manifest.files.length - 1} files, ${sizeText((await stat(target)).size)}. Everything was checked.\n`,
    );
    say(`The backup doesn't include the master key. Keep a copy of ${paths.masterKey} somewhere else.\n`);
    return exits.ok;
  } catch (error) {
    progress.end();
    await rm(draft, { force: true });
    throw error;
  }
}

/** Backs up a stopped node by opening its store. */
async function* ownBackup(config: Config, paths: DataPaths): AsyncGenerator<Uint8Array> {
  const store = await openSqliteStore({
    folder: paths.store,
    // The open store may delete parts of its log, which must be in the archive first.
    logArchive: config.logArchive,
    logArchiveKeepMs: logArchiveKeepMs(config),
  });
  try {
    const blobs = await openLocalBlobStore({
      folder: paths.blobs,
      clock: systemClock,
      random: systemRandom,
    });
    try {
      yield* backUp({ store, blobs, scratchFolder: paths.data, version, now: systemClock.now() });
    } finally {
      await blobs.close();
    }
  } finally {
    await store.close();
  }
}

async function* counted(
  source: AsyncIterable<Uint8Array>,
  onBytes: (bytes: number) => void,
): AsyncGenerator<Uint8Array> {
  let bytes = 0;
  for await (const piece of source) {
    bytes += piece.length;
    onBytes(bytes);
    yield piece;
  }
}
