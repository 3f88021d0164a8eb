/** Remembers when this data folder was last backed up, for the admin's home page. */
import { readFile, writeFile } from "node:fs/promises";
import type { DataPaths } from "../settings/data-paths.ts";

/** The backup is good even if this fails, for example on a full disk. The page then shows the one before. */
export async function noteBackup(paths: DataPaths, at: number): Promise<void> {
  await writeFile(paths.lastBackup, new Date(at).toISOString()).catch(() => undefined);
}

/** Milliseconds UTC, or null if there was none. */
export async function lastBackupAt(paths: DataPaths): Promise<number | null> {
  const at = Date.parse(await readFile(paths.lastBackup, "utf8").catch(() => ""));
  return Number.isNaN(at) ? null : at;
}
