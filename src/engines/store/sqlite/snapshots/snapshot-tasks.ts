/**
 * Long tasks on whole database files: copying one, and checking one from elsewhere. These are plain functions. The
 * store runs them in a thread, and the simulator runs them directly.
 */
import { createHash } from "node:crypto";
import fs from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { DataFolderRefused } from "../../folder-refused.ts";
import type { PlacedConfiguration } from "../../replica/configurations.ts";
import { Connection } from "../connection.ts";
import { type Meta, readConfiguration, readMeta, requireKnownFormat } from "../meta.ts";

/** Which state a copy of the database has. */
export interface SnapshotFacts extends Meta {
  readonly configuration: PlacedConfiguration | null;
  readonly bytes: number;
  readonly sha256: string;
}

/** The result of checking a file: its facts, or a sentence that says what is wrong. */
export type Examined = { readonly facts: SnapshotFacts } | { readonly problem: string };

/** Runs the long tasks. Rejects with the error of the disk if it fails. */
export interface SnapshotWorker {
  /** Writes a consistent, durable copy of the database `from` to the new file `to`, while commands continue. */
  copy(from: string, to: string): Promise<SnapshotFacts>;
  /** Reads all of `file` and checks that it is a valid database of a store. */
  examine(file: string): Promise<Examined>;
}

/** Runs in the caller's thread and blocks it. */
export const snapshotInPlace: SnapshotWorker = {
  copy: async (from, to) => copySnapshot(from, to),
  examine: async (file) => examineSnapshot(file),
};

/** VACUUM INTO reads one snapshot of the database and blocks no one. */
export function copySnapshot(from: string, to: string): SnapshotFacts {
  const connection = new Connection(from, "read", 8);
  try {
    connection.database.prepare("VACUUM INTO ?").run(to);
  } finally {
    connection.close();
  }
  const fd = fs.openSync(to, "r+");
  try {
    fs.fsyncSync(fd);
  } finally {
    fs.closeSync(fd);
  }
  return factsOf(to);
}

export function examineSnapshot(file: string): Examined {
  try {
    const database = new DatabaseSync(file, { readOnly: true });
    try {
      requireKnownFormat(database, file);
      const { quick_check } = database.prepare("PRAGMA quick_check(1)").get() as { quick_check: string };
      if (quick_check !== "ok") return { problem: `The snapshot ${file} is damaged: ${quick_check}.` };
    } finally {
      database.close();
    }
    return { facts: factsOf(file) };
  } catch (error) {
    if (error instanceof DataFolderRefused) return { problem: error.message };
    // Only an error of SQLite means that the file is not a database. A disk error says nothing about the file.
    const { errcode } = error as { errcode?: unknown };
    if (errcode !== sqliteNotADatabase && errcode !== sqliteCorrupt && errcode !== sqliteError) throw error;
    return { problem: `${file} isn't a valid snapshot: ${(error as Error).message}.` };
  }
}

const sqliteError = 1;
const sqliteCorrupt = 11;
const sqliteNotADatabase = 26;

function factsOf(file: string): SnapshotFacts {
  const database = new DatabaseSync(file, { readOnly: true });
  try {
    const meta = readMeta(database);
    return { ...meta, configuration: readConfiguration(database), ...fingerprintOf(file) };
  } finally {
    database.close();
  }
}

const chunkBytes = 1 << 20;

function fingerprintOf(file: string): { bytes: number; sha256: string } {
  const hash = createHash("sha256");
  const chunk = Buffer.alloc(chunkBytes);
  const fd = fs.openSync(file, "r");
  try {
    let bytes = 0;
    for (;;) {
      const count = fs.readSync(fd, chunk, 0, chunk.length, bytes);
      if (count === 0) return { bytes, sha256: hash.digest("hex") };
      hash.update(chunk.subarray(0, count));
      bytes += count;
    }
  } finally {
    fs.closeSync(fd);
  }
}
