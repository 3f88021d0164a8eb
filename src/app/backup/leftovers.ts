/** What a backup or a restore leaves in the data folder if it's killed. */
import { existsSync, statSync } from "node:fs";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { systemClock } from "#base/clock.ts";
import { dayMs } from "#base/time-units.ts";
import { DataFolderRefused } from "#engines/store/folder-refused.ts";

const scratchPrefix = ".backup-scratch-";

/**
 * A new folder for a copy of the database. It first deletes the copies that are older than a day, because a school on PostgreSQL
 * has no lock that would let a starting node do that.
 */
export async function scratchFolderIn(data: string): Promise<string> {
  await removeScratchFolders(data, systemClock.now() - dayMs);
  return mkdtemp(join(data, scratchPrefix));
}

/**
 * Deletes leftover copies of the database, which would keep the data of erased people. Without `changedBefore`, only call this
 * with the store's lock, so that no backup is running.
 */
export async function removeScratchFolders(data: string, changedBefore = Infinity): Promise<void> {
  for (const name of await readdir(data)) {
    const path = join(data, name);
    const found = name.startsWith(scratchPrefix) ? statSync(path, { throwIfNoEntry: false }) : undefined;
    if (found !== undefined && found.mtimeMs < changedBefore)
      await rm(path, { recursive: true, force: true });
  }
}

/** Where a restore unpacks. It's removed last. */
export const restoreDraftIn = (data: string) => join(data, ".restoring");

/** Throws `DataFolderRefused` if a restore into this folder didn't finish, because a node would create a new, empty school there. */
export function refuseUnfinishedRestore(data: string): void {
  if (existsSync(restoreDraftIn(data)))
    throw new DataFolderRefused(
      `A restore hasn't finished: ${restoreDraftIn(data)} is still there. If it has stopped, restore again into an empty folder.`,
    );
}
