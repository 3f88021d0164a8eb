/**
 * One number for everything in a replica, so that two replicas can be compared at the same entry of the log. It depends
 * on the rows alone: not on their place in the file, their order, or data of this node only (`_meta`).
 */
import { createHash, type Hash } from "node:crypto";
import { DatabaseSync } from "node:sqlite";
import { readMeta } from "../sqlite/meta.ts";

/** A snapshot of the state that stays open while it is read. Commands continue. */
export interface HeldState {
  /** The state's entry in the log. */
  readonly index: number;
  /** In hexadecimal. Rejects if the database can't be read, or if `release` was called first. */
  readonly hash: Promise<string>;
  /** Closes the snapshot, finished or not. Resolves when no file is open any longer. */
  release(): Promise<void>;
}

export interface StateHasher {
  /** Resolves quickly with the state that is committed now. After that, nothing has to wait. */
  hold(databaseFile: string): Promise<HeldState>;
}

/** Does the work in the caller's thread, without pauses. */
export const stateHashInPlace: StateHasher = {
  async hold(databaseFile) {
    const { index, steps } = holdState(databaseFile);
    let next = steps.next();
    while (next.done !== true) next = steps.next();
    return { index, hash: Promise.resolve(next.value), release: () => Promise.resolve() };
  },
};

/** The steps of a scan. Each reads a few rows. The last one returns the hash and closes the database. */
export type HashSteps = Generator<void, string, void>;

/** Keeps the state that is committed now open until `steps` ends or its `return` is called. */
export function holdState(databaseFile: string): { readonly index: number; readonly steps: HashSteps } {
  const database = new DatabaseSync(databaseFile, { readOnly: true, timeout: 5_000 });
  try {
    database.exec("PRAGMA cache_size = -4096; BEGIN");
    const { index } = readMeta(database);
    const steps = scanned(database);
    // Start the generator now: one that was never started skips its `finally` when it's stopped, and would leave the database open.
    steps.next();
    return { index, steps };
  } catch (error) {
    database.close();
    throw error;
  }
}

function* scanned(database: DatabaseSync): HashSteps {
  try {
    yield;
    return yield* hashOf(database);
  } finally {
    database.close();
  }
}

const ownTables = new Set(["_meta"]);
const chunkBytes = 64 << 10;

function* hashOf(database: DatabaseSync): HashSteps {
  const tables = database
    .prepare(
      "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\' ORDER BY name",
    )
    .all() as { name: string }[];
  const rows = new RowHash();
  for (const { name } of tables) if (!ownTables.has(name)) yield* hashTable(database, name, rows);
  return rows.digest();
}

function* hashTable(database: DatabaseSync, table: string, rows: RowHash): Generator<void, void, void> {
  const columns = database.prepare("SELECT name, pk FROM pragma_table_info(?)").all(table) as {
    name: string;
    pk: number;
  }[];
  const quoted = (name: string) => `"${name.replaceAll('"', '""')}"`;
  const key = columns.filter(({ pk }) => pk > 0).sort((a, b) => a.pk - b.pk);
  rows.add([table, ...columns.map(({ name }) => name)]);
  const statement = database.prepare(
    `SELECT ${columns.map(({ name }) => quoted(name)).join(", ")} FROM ${quoted(table)}
     ORDER BY ${key.map(({ name }) => `${quoted(name)} COLLATE BINARY`).join(", ")}`,
  );
  statement.setReadBigInts(true);
  statement.setReturnArrays(true);
  for (const row of statement.iterate() as unknown as Iterable<readonly unknown[]>) {
    if (rows.add(row)) yield;
  }
}

/** Hashes lists of values. Each value includes its type and length, so that two different lists never look alike. */
class RowHash {
  readonly #hash: Hash = createHash("sha256");
  readonly #chunk = Buffer.alloc(chunkBytes);
  #used = 0;

  /** Returns true when a chunk is full. */
  add(values: readonly unknown[]): boolean {
    const before = this.#used;
    this.#count(0x52, values.length);
    for (const value of values) this.#value(value);
    return this.#used < before;
  }

  digest(): string {
    this.#flush();
    return this.#hash.digest("hex");
  }

  #value(value: unknown): void {
    if (value === null) this.#count(0, 0);
    else if (typeof value === "bigint") {
      this.#need(9);
      this.#chunk[this.#used++] = 1;
      this.#used = this.#chunk.writeBigInt64LE(value, this.#used);
    } else if (typeof value === "number") {
      this.#need(9);
      this.#chunk[this.#used++] = 2;
      this.#used = this.#chunk.writeDoubleLE(value, this.#used);
    } else if (typeof value === "string") this.#text(value);
    else this.#bytes(4, value as Uint8Array);
  }

  #text(value: string): void {
    // A string needs at most three bytes for each unit.
    if (value.length * 3 + 5 > chunkBytes) {
      this.#bytes(3, Buffer.from(value));
      return;
    }
    this.#need(value.length * 3 + 5);
    const length = this.#chunk.write(value, this.#used + 5);
    this.#chunk[this.#used] = 3;
    this.#chunk.writeUInt32LE(length, this.#used + 1);
    this.#used += 5 + length;
  }

  #bytes(kind: number, value: Uint8Array): void {
    this.#count(kind, value.length);
    if (value.length > chunkBytes) {
      this.#flush();
      this.#hash.update(value);
      return;
    }
    this.#need(value.length);
    this.#chunk.set(value, this.#used);
    this.#used += value.length;
  }

  #count(kind: number, length: number): void {
    this.#need(5);
    this.#chunk[this.#used] = kind;
    this.#chunk.writeUInt32LE(length, this.#used + 1);
    this.#used += 5;
  }

  #need(bytes: number): void {
    if (this.#used + bytes > chunkBytes) this.#flush();
  }

  #flush(): void {
    this.#hash.update(this.#chunk.subarray(0, this.#used));
    this.#used = 0;
  }
}
