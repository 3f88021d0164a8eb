/** Installs a snapshot in an empty folder, as the first generation of a store. */
import { randomUUID } from "node:crypto";
import fs from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { systemClock } from "#base/clock.ts";
import type { EntryId } from "#raft/entry.ts";
import { DataFolderRefused } from "../../folder-refused.ts";
import { DurableLog } from "../../log/durable-log.ts";
import { diskFiles } from "../../log/files.ts";
import {
  clearUnfinishedStart,
  currentGeneration,
  type FolderPaths,
  lockFolder,
  pathsOf,
  setCurrentGeneration,
} from "../folder.ts";
import { type SqliteLimits, sqliteLimits } from "../limits.ts";
import { beginHistory, readMeta, writeOrigin } from "../meta.ts";
import { examineSnapshot } from "../snapshots/snapshot-tasks.ts";

/**
 * How far a restored store skips ahead when counting positions. Clients may still have positions from after the
 * snapshot and must not wait for them.
 */
export const restoredPositionGap = 1_000_000_000;

/** Where the log of a restored store starts. `last` is an entry of the old history. */
export function startAfterRestore(last: EntryId): EntryId {
  return { index: last.index + restoredPositionGap, term: Math.max(last.term, 1) };
}

export interface RestoreOptions {
  readonly folder: string;
  readonly snapshotFile: string;
  readonly limits?: Partial<SqliteLimits>;
}

export interface Restored {
  /** The restored position, as the original store counted it. */
  readonly position: number;
  readonly schemaVersion: number;
}

/**
 * Installs the copy that `snapshotTo` wrote at `snapshotFile` into `folder`, which must not have a store. Returns the
 * snapshot's position. After a crash, you can try again with the same folder.
 */
export function installSnapshot(options: RestoreOptions): Promise<Restored> {
  return installAndBring(options, () => undefined);
}

/** The same, but `bring` may update the database before it becomes a store of its own. */
export async function installAndBring(
  { folder, snapshotFile, limits }: RestoreOptions,
  bring: (databaseFile: string, limits: SqliteLimits) => void,
): Promise<Restored> {
  const allLimits = { ...sqliteLimits, ...limits };
  const lock = lockFolder(folder);
  try {
    if (currentGeneration(folder) !== null) {
      throw new DataFolderRefused(
        `${folder} already contains a database. Restore into an empty folder, then swap the two.`,
      );
    }
    clearUnfinishedStart(folder);
    const paths = pathsOf(folder, "gen-1");
    fs.mkdirSync(paths.generation, { mode: 0o700 });
    fs.copyFileSync(snapshotFile, paths.database);
    requireSound(paths.database, snapshotFile);
    bring(paths.database, allLimits);
    const restored = await becomeStore(paths, allLimits);
    setCurrentGeneration(folder, "gen-1");
    return restored;
  } finally {
    lock.release();
  }
}

/** Gives the database its own identity, positions and log. */
async function becomeStore(paths: FolderPaths, limits: SqliteLimits): Promise<Restored> {
  const database = new DatabaseSync(paths.database);
  try {
    const snapshot = readMeta(database);
    const storeId = randomUUID().replaceAll("-", "");
    const start = startAfterRestore(snapshot);
    database.exec("PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL");
    beginHistory(database, { storeId, start });
    writeOrigin(database, {
      storeId: snapshot.storeId,
      index: snapshot.index,
      restoredAt: systemClock.now(),
    });
    const log = await DurableLog.begin({
      folder: paths.log,
      storeId,
      startAfter: start,
      segmentBytes: limits.segmentBytes,
      entryBytesMax: limits.entryBytesMax,
    });
    await log.close();
    database.close();
    syncFile(paths.database);
    diskFiles.syncFolder(paths.generation);
    return { position: snapshot.index, schemaVersion: snapshot.schemaVersion };
  } finally {
    if (database.isOpen) database.close();
  }
}

function requireSound(copy: string, file: string): void {
  const examined = examineSnapshot(copy);
  if ("problem" in examined) throw new DataFolderRefused(examined.problem.replaceAll(copy, file));
}

function syncFile(file: string): void {
  const fd = fs.openSync(file, "r+");
  try {
    fs.fsyncSync(fd);
  } finally {
    fs.closeSync(fd);
  }
}
