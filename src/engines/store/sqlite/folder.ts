/**
 * The store's folder:
 *   CURRENT     "lyceum-store 3" and the name of the current generation
 *   lock.db     locked while a process has the store open; the system unlocks it when the process dies
 *   gen-N/      one generation of the database; an installed snapshot becomes the next one, so that an old
 *               write-ahead log can never meet another database
 *   log/        the log, and next to it the term and vote
 *   snapshots/  the newest snapshot that was taken for another member
 *   incoming/   a snapshot that is being received
 */
import fs from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { DataFolderRefused } from "../folder-refused.ts";
import { diskFiles, type LogFiles } from "../log/files.ts";
import { requireFormat } from "../other-release.ts";

/** The format and store tables that this version writes. */
export const formatVersion = 3;

export interface FolderPaths {
  readonly folder: string;
  readonly generation: string;
  readonly database: string;
  readonly log: string;
}

export function pathsOf(folder: string, generation: string): FolderPaths {
  return {
    folder,
    generation: join(folder, generation),
    database: join(folder, generation, "state.db"),
    log: join(folder, "log"),
  };
}

/** The current generation, or null if the folder has no store yet. Refuses folders of another format. */
export function currentGeneration(folder: string): string | null {
  const file = join(folder, "CURRENT");
  if (!fs.existsSync(file)) return null;
  const text = fs.readFileSync(file, "utf8");
  const [, format, generation] = /^lyceum-store (\d+)\n(?:(gen-\d+)\n$)?/.exec(text) ?? [];
  if (format !== undefined) requireFormat(`The data in ${folder}`, Number(format), formatVersion);
  if (generation === undefined) {
    throw new DataFolderRefused(
      `${file} is damaged. It should contain "lyceum-store ${formatVersion}" and, on a second line, the name of the newest gen-… folder next to it.`,
    );
  }
  if (!fs.existsSync(pathsOf(folder, generation).database)) {
    throw new DataFolderRefused(
      `${file} names ${generation}, which has no database: part of the data folder is missing. Put it back, or restore a backup.`,
    );
  }
  return generation;
}

/** Makes `generation` the current one. After this returns, a crash leaves either the old or the new one. */
export function setCurrentGeneration(folder: string, generation: string, files: LogFiles = diskFiles): void {
  const draft = join(folder, "CURRENT.tmp");
  files.remove(draft);
  const file = files.create(draft);
  try {
    file.write(Buffer.from(`lyceum-store ${formatVersion}\n${generation}\n`), 0);
    file.syncInPlace();
  } finally {
    file.close();
  }
  files.rename(draft, join(folder, "CURRENT"));
  files.syncFolder(folder);
}

/** Deletes only what an interrupted first start has left. */
export function clearUnfinishedStart(folder: string): void {
  const strangers = fs
    .readdirSync(folder)
    .filter((name) => !/^(lock\.db(-journal)?|holder|CURRENT\.tmp|gen-1|log)$/.test(name));
  if (strangers.length > 0 || fs.existsSync(join(folder, "gen-2"))) {
    throw new DataFolderRefused(
      `${folder} contains ${strangers.join(", ")} but no CURRENT file, so it isn't a Lyceum data folder. Choose an empty folder.`,
    );
  }
  fs.rmSync(join(folder, "gen-1"), { recursive: true, force: true });
  fs.rmSync(join(folder, "log"), { recursive: true, force: true });
}

/** Locks the folder for this process until `release`. Refuses if another process has it. */
export function lockFolder(folder: string): { release(): void } {
  fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
  const lock = new DatabaseSync(join(folder, "lock.db"), { timeout: 0 });
  try {
    // SQLite's exclusive lock is a lock of the operating system, so it ends with the process in any case.
    lock.exec("PRAGMA journal_mode = MEMORY; PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE");
  } catch (error) {
    lock.close();
    if ((error as { errcode?: unknown }).errcode !== 5 /* BUSY */) throw error;
    throw new DataFolderRefused(
      `The data folder ${folder} is in use by another Lyceum process${holderOf(folder)}. Stop it first, or choose another folder.`,
    );
  }
  fs.writeFileSync(join(folder, "holder"), String(process.pid));
  return {
    release: () => lock.close(),
  };
}

function holderOf(folder: string): string {
  const file = join(folder, "holder");
  return fs.existsSync(file) ? ` (process ${fs.readFileSync(file, "utf8").trim()})` : "";
}
