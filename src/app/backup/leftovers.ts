/** What a backup or a restore leaves in the data folder if it's killed. */
import { existsSync } from "node:fs";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { DataFolderRefused } from "#engines/store/folder-refused.ts";

const scratchPrefix = ".backup-scratch-";

/** A new folder for a copy of the database. */
export const scratchFolderIn = (data: string) => mkdtemp(join(data, scratchPrefix));

/** These copies would outlive an erasure. Only call this with the store's lock, so that no backup is running. */
export async function removeScratchFolders(data: string): Promise<void> {
  for (const name of await readdir(data))
    if (name.startsWith(scratchPrefix)) await rm(join(data, name), { recursive: true, force: true });
}

/** Where a restore unpacks. It's removed last. */
export const restoreDraftIn = (data: string) => join(data, ".restoring");

/** Throws `DataFolderRefused`, because a node would create a new, empty school there. */
export function refuseUnfinishedRestore(data: string): void {
  if (existsSync(restoreDraftIn(data)))
    throw new DataFolderRefused(
      `A restore hasn't finished: ${restoreDraftIn(data)} is still there. If it has stopped, restore again into an empty folder.`,
    );
}
