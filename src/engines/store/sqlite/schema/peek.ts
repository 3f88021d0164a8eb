/** Reads which migrations a database has, without changing a byte next to it. */
import { existsSync, statSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { pathToFileURL } from "node:url";

/** Works while a node has the file open, and after a crash. */
export function migrationsInFile(file: string): string[] {
  // Even a read-only connection would create the write-ahead log, and write its index (`-shm`).
  const hasLog = (statSync(`${file}-wal`, { throwIfNoEntry: false })?.size ?? 0) > 0;
  const lacksIndex = hasLog && !existsSync(`${file}-shm`);
  const address = pathToFileURL(file);
  address.search = lacksIndex ? "vfs=unix-none" : hasLog ? "readonly_shm=1" : "immutable=1";
  using database = new DatabaseSync(address, { readOnly: true });
  // This keeps the index in memory.
  if (lacksIndex) database.exec("PRAGMA locking_mode = EXCLUSIVE");
  return database
    .prepare("SELECT name FROM _migrations ORDER BY number")
    .all()
    .map(({ name }) => String(name));
}
