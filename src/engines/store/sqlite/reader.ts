/**
 * Reads a store that another process has open. Long reads run in their own process, which can be killed, because Node
 * can't interrupt a query of SQLite.
 */
import fs from "node:fs";
import { join } from "node:path";
import { type Clock, systemClock } from "#base/clock.ts";
import { Unavailable } from "../../errors.ts";
import type { Changes } from "../changes.ts";
import { DataFolderRefused } from "../folder-refused.ts";
import type { Answer, Database, ReadOptions, Store } from "../port.ts";
import { Connection } from "./connection.ts";
import { currentGeneration, pathsOf } from "./folder.ts";
import { type SqliteLimits, sqliteLimits } from "./limits.ts";
import { readMeta, readOrigin, requireKnownFormat } from "./meta.ts";
import { Readers } from "./readers.ts";
import { divergedName } from "./rebuild.ts";
import { TurnWatch } from "./turn-watch.ts";

export interface StoreReader extends Pick<Store, "history" | "origin"> {
  read<T>(work: (database: Database) => Promise<T>, options?: ReadOptions): Promise<Answer<T>>;
  /** Takes each commit of the writing process, in order and without gaps, so that snapshots can be compared. */
  changed?(position: number, changes: Changes): void;
  close(): Promise<void>;
}

export interface StoreReaderOptions {
  readonly folder: string;
  readonly clock?: Clock;
  readonly limits?: Partial<SqliteLimits>;
}

/** Opens the store in `folder` for reading, while another process writes to it. */
export function openSqliteReader(options: StoreReaderOptions): StoreReader {
  let reading = openGeneration(options);
  return {
    get history() {
      return reading.history;
    },
    get origin() {
      return reading.origin;
    },
    async read(work, readOptions) {
      // A snapshot was installed as the next generation, so this one is outdated.
      if (currentGeneration(options.folder) !== reading.generation) {
        const outdated = reading;
        reading = openGeneration(options);
        await outdated.close();
      }
      return reading.read(work, readOptions);
    },
    changed: (position, changes) => reading.changed?.(position, changes),
    close: () => reading.close(),
  };
}

function openGeneration(options: StoreReaderOptions): StoreReader & { readonly generation: string } {
  const generation = currentGeneration(options.folder);
  if (generation === null) {
    throw new DataFolderRefused(`${options.folder} has no database yet. Start the server first.`);
  }
  const paths = pathsOf(options.folder, generation);
  const file = paths.database;
  const watcher = new Connection(file, "read", 8);
  requireKnownFormat(watcher.database, file);
  const applied = watcher.database.prepare("SELECT applied FROM _meta");
  const position = () => (applied.get() as { applied: number }).applied;
  const readers = new Readers({
    file,
    limits: { ...sqliteLimits, ...options.limits },
    clock: options.clock ?? systemClock,
    turns: new TurnWatch(),
    position,
    refusal: () => (fs.existsSync(join(paths.generation, divergedName)) ? diverged() : null),
  });
  // The other process commits. Each commit changes the write-ahead log, which may also disappear and come back.
  const changes = fs.watch(paths.generation, () => readers.committed(position()));
  changes.unref();
  return {
    generation,
    history: readMeta(watcher.database).storeId,
    origin: readOrigin(watcher.database),
    read: (work, readOptions) => readers.read(work, readOptions),
    changed: (at, touched) => readers.changes.recordChanges(at, touched),
    async close() {
      changes.close();
      await readers.hold();
      watcher.close();
    },
  };
}

function diverged(): Unavailable {
  return new Unavailable("this node is rebuilding its data");
}
