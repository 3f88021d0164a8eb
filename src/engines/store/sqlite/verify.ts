/** Checks a store without changing it, also while a server is running. For `lyceum doctor`. */
import { DataFolderRefused } from "../folder-refused.ts";
import { listArchive, type Moment, readArchiveHead } from "../log/archive-file.ts";
import { diskFiles } from "../log/files.ts";
import { examineFolder } from "../log/open-folder.ts";
import { Connection } from "./connection.ts";
import { currentGeneration, type FolderPaths, pathsOf } from "./folder.ts";
import { type Meta, readMeta, requireKnownFormat } from "./meta.ts";
import { schemaFindings } from "./schema/lint.ts";
import { installedSnapshot } from "./snapshots/snapshot-install.ts";

export interface StoreFinding {
  readonly level: "ok" | "warn" | "error";
  /** A sentence that also says what to do if something is wrong. */
  readonly message: string;
}

/** Checks the database, the log, and whether they belong together. */
export function verifyDataFolder(folder: string): StoreFinding[] {
  try {
    const generation = currentGeneration(folder);
    if (generation === null) return [{ level: "error", message: `${folder} has no database.` }];
    return [...checkStore(pathsOf(folder, generation))];
  } catch (error) {
    if (error instanceof DataFolderRefused) return [{ level: "error", message: error.message }];
    return [{ level: "error", message: `Can't read ${folder}: ${(error as Error).message}.` }];
  }
}

/** Reports up to when the log archive in `archiveFolder` is complete: what you would lose with the disk. */
export function archiveFinding(storeFolder: string, archiveFolder: string): StoreFinding {
  try {
    const generation = currentGeneration(storeFolder);
    if (generation === null)
      return { level: "warn", message: `${archiveFolder} has no log of this school yet.` };
    const newest = newestMoment(archiveFolder, metaIn(pathsOf(storeFolder, generation)).storeId);
    // Read this after the archive, because a running node continues in the meantime.
    const { index } = metaIn(pathsOf(storeFolder, generation));
    if (newest === null)
      return {
        level: "warn",
        message: `The log archive ${archiveFolder} has nothing from this school yet. The node writes to it while it's running.`,
      };
    const until = new Date(newest.ms).toISOString();
    return newest.index >= index
      ? { level: "ok", message: `The log archive ${archiveFolder} is complete up to ${until}.` }
      : {
          level: index - newest.index > behindEntriesMax ? "warn" : "ok",
          message: `The log archive ${archiveFolder} is complete up to ${until}. ${index - newest.index} newer entries are added while the node is running.`,
        };
  } catch (error) {
    return {
      level: "error",
      message: `Can't read the log archive ${archiveFolder}: ${(error as Error).message}`,
    };
  }
}

/** How many entries a busy school may write between two checks of the archive. */
const behindEntriesMax = 5_000;

function newestMoment(archiveFolder: string, storeId: string): Moment | null {
  for (const chunk of listArchive(diskFiles, archiveFolder).sort((a, b) => b.last - a.last)) {
    const head = readArchiveHead(diskFiles, archiveFolder, chunk);
    if (head.storeId === storeId) return head.moments.at(-1) ?? null;
  }
  return null;
}

function metaIn(paths: FolderPaths): Meta {
  const connection = new Connection(paths.database, "read", 8);
  try {
    return readMeta(connection.database);
  } finally {
    connection.close();
  }
}

function* checkStore(paths: FolderPaths): Generator<StoreFinding> {
  const connection = new Connection(paths.database, "read", 8);
  const { database } = connection;
  try {
    requireKnownFormat(database, paths.database);
    const problems = database.prepare("PRAGMA integrity_check(20)").all() as { integrity_check: string }[];
    const sound = problems.length === 1 && problems[0]?.integrity_check === "ok";
    if (sound) yield { level: "ok", message: "The database is fine." };
    for (const problem of sound ? [] : problems) {
      yield {
        level: "error",
        message: `The database is damaged. Restore a backup. ${problem.integrity_check}`,
      };
    }
    const orphans = database.prepare("PRAGMA foreign_key_check").all() as { table: string; parent: string }[];
    for (const { table, parent } of orphans.slice(0, 20)) {
      yield { level: "error", message: `A row of ${table} refers to a missing row of ${parent}.` };
    }
    for (const finding of schemaFindings(database)) yield { level: "error", message: finding };
    // Read this before the log. A running server then only puts the log ahead.
    const meta = readMeta(database);
    try {
      yield* checkLog(paths, meta);
    } catch (error) {
      if (!(error instanceof DataFolderRefused)) throw error;
      yield { level: "error", message: error.message };
    }
  } finally {
    connection.close();
  }
}

function* checkLog(paths: FolderPaths, meta: Meta): Generator<StoreFinding> {
  const { beginAfter, terms, hard, segments } = examineUndisturbed(paths, meta);
  if (beginAfter !== null) {
    yield {
      level: "warn",
      message: `A snapshot was installed at entry ${beginAfter.index}. The log will continue from there after the next start.`,
    };
    return;
  }
  const term = hard?.state.term ?? terms.last.term;
  yield {
    level: "ok",
    message: `The log is fine. It ends at entry ${terms.last.index} in term ${term}, and the database is at ${meta.index} (schema ${meta.schemaVersion}).`,
  };
  if ((segments.at(-1)?.tornBytes ?? 0) > 0) {
    yield {
      level: "warn",
      message: "The last write to the log is incomplete. It will be removed at the next start.",
    };
  }
}

const triesMax = 5;

/** Tries again if a running server has deleted a file of the log in the meantime. */
function examineUndisturbed(paths: FolderPaths, meta: Meta) {
  const options = {
    files: diskFiles,
    folder: paths.log,
    storeId: meta.storeId,
    startAfter: { index: meta.index, term: meta.term },
    installed: installedSnapshot(paths),
    mayBegin: meta.index === 0,
  };
  for (let tries = 1; ; tries++) {
    try {
      return examineFolder(options);
    } catch (error) {
      if ((error as { code?: unknown }).code !== "ENOENT" || tries === triesMax) throw error;
    }
  }
}
