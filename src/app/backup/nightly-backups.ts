/** The backups of each night, and those that an admin asks for in the app. The node writes them itself, so they need no timer. */
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rm, stat, statfs, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { present } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import { hourMs } from "#base/time-units.ts";
import type { Blobs } from "#engines/blobs/port.ts";
import { Unavailable } from "#engines/errors.ts";
import type { Store } from "#engines/store/port.ts";
import type { NightlyBackups } from "#kernel/cluster/upkeep.ts";
import { gather } from "#kernel/contributions/point.ts";
import type { Log } from "#kernel/declare/log.ts";
import { currentKey } from "#kernel/encryption/current-key.ts";
import { diskFreeBytesMin } from "#slices/cluster/api.ts";
import { schoolKeysAt } from "../master-key.ts";
import type { Config } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { buildVersion } from "../version.ts";
import { backUp } from "./back-up.ts";
import { type BackupNote, notedAt, noteInFolder } from "./last-backup.ts";
import { saveBackup } from "./save-backup.ts";

/** Matches the names of these backups and their partial files. No other file in the folder is ever deleted. */
const ownName = /^(auto-\d{4}-\d\d-\d\d|manual-\d{4}-\d\d-\d\d-\d{6})\.backup(\.part)?$/;
const pauseMs = hourMs;

export interface BackupDependencies {
  readonly config: Config;
  readonly store: Store;
  readonly blobs: Blobs;
  readonly clock: Clock;
  readonly log: Log;
}

export function openNightlyBackups({ config, store, blobs, clock, log }: BackupDependencies): NightlyBackups {
  const paths = dataPathsOf(config);
  const folder = paths.backups;
  let pausedUntil = 0;

  async function create(name: string, signal: AbortSignal): Promise<void> {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    const names = (await readdir(folder)).filter((each) => ownName.test(each));
    // A draft is left if the node was killed during a backup.
    for (const draft of names.filter((each) => each.endsWith(".part"))) await rm(join(folder, draft));
    // Each series has its own limit, so that an admin's backups don't push out those of the last nights.
    const newestFirst = names
      .filter(
        (each) => each.endsWith(".backup") && each !== name && each.split("-")[0] === name.split("-")[0],
      )
      .sort()
      .reverse();
    // The file is checked again, because a backup is only any good with a key that is still on disk.
    const { files } = await schoolKeysAt(paths.masterKey, store);
    const key = present(
      (await store.read((database) => currentKey(database, files))).value,
      "there is a key",
    );
    const now = clock.now();
    await requireRoom(
      folder,
      newestFirst[0] === undefined ? 0 : (await stat(join(folder, newestFirst[0]))).size,
    );
    const archive = backUp({ store, blobs, scratchFolder: paths.data, version: buildVersion(), now });
    await saveBackup({ archive: whileThereIsRoom(archive, folder), key, target: join(folder, name), signal });
    await noteInFolder(paths, "lastBackup", now);
    await rm(paths.nightlyBackupProblem, { force: true });
    // Old backups are only deleted after the new one has succeeded, so that a failed night never loses a good backup.
    for (const old of newestFirst.slice(config.backupsKept - 1)) await rm(join(folder, old));
    log("info", "created a backup", { file: join(folder, name) });
  }

  async function tryToCreate(name: string, signal: AbortSignal): Promise<void> {
    try {
      await create(name, signal);
    } catch (error) {
      if (signal.aborted) return;
      pausedUntil = clock.monotonic() + pauseMs;
      const problem = error instanceof Error ? error.message : String(error);
      log("error", "the backup failed", { problem });
      await writeFile(paths.nightlyBackupProblem, problem);
      await noteInFolder(paths, "lastBackupFailure", clock.now());
    }
  }

  async function lastTriedAt(): Promise<number> {
    const at = async (note: BackupNote) => (await notedAt(store, paths, note, clock.now())) ?? 0;
    return Math.max(await at("lastBackup"), await at("lastBackupFailure"));
  }

  return {
    folder,
    kept: config.backupsKept,
    masterKeyFile: paths.masterKey,
    problem: () => readFile(paths.nightlyBackupProblem, "utf8").catch(() => null),
    lastTriedAt,
    async ensure(day, signal) {
      const name = `auto-${day}.backup`;
      if (clock.monotonic() >= pausedUntil && !existsSync(join(folder, name)))
        await tryToCreate(name, signal);
    },
    async ensureSince(at, signal) {
      if (at > clock.now() || at <= (await lastTriedAt())) return;
      const time = new Date(at).toISOString().slice(0, 19).replace("T", "-").replaceAll(":", "");
      await tryToCreate(`manual-${time}.backup`, signal);
    },
    async list() {
      const names = await readdir(folder).catch(() => []);
      const files = await gather(
        names.filter((name) => ownName.test(name) && name.endsWith(".backup")),
        // An old one can be deleted at any moment.
        (name) =>
          stat(join(folder, name)).then(
            ({ size, mtimeMs }) => [{ name, createdAt: Math.round(mtimeMs), bytes: size }],
            () => [],
          ),
      );
      return files.sort((one, other) => other.createdAt - one.createdAt);
    },
  };
}

/** By default, backups share the school's disk, and must not fill it. */
async function requireRoom(folder: string, bytes: number): Promise<void> {
  const { bavail, bsize } = await statfs(folder);
  if (bavail * bsize - bytes < diskFreeBytesMin)
    throw new Unavailable(
      `There isn't enough space in ${folder}. Free some up, or choose another disk with the setting backup-folder.`,
    );
}

const lookEveryBytes = 64 * 1024 ** 2;

/** The size of a backup isn't known in advance. */
async function* whileThereIsRoom(
  archive: AsyncIterable<Uint8Array>,
  folder: string,
): AsyncGenerator<Uint8Array> {
  let bytes = 0;
  for await (const chunk of archive) {
    bytes += chunk.length;
    if (bytes >= lookEveryBytes) {
      bytes = 0;
      await requireRoom(folder, lookEveryBytes);
    }
    yield chunk;
  }
}
