/**
 * Makes the rows of one database equal to those of another that may still be changing. Whatever it writes, it reads
 * back and compares. It only writes what differs, so an interrupted copy continues where it was.
 */
import { hash } from "node:crypto";
import { sql } from "kysely";
import { type ChangedRow, MoveRefused } from "#engines/store/move/departure.ts";
import { moveTable } from "#engines/store/move/move-table.ts";
import {
  deleteRows,
  insertRows,
  type KeyRange,
  type Row,
  rowsInRange,
  rowsWithKeys,
  type Table,
  tablesIn,
} from "#engines/store/move/tables.ts";
import { type Database, type Store, tablesOf } from "#engines/store/port.ts";
import { storageTables } from "#kernel/files/shared/tables.ts";

/** These describe the database's own storage and nodes, not the school. */
const localTables = [moveTable, ...storageTables, "cluster_nodes"];

const pageRowsMin = 20;
const pageRowsMax = 2_000;
const pageCharactersMax = 2_000_000;
/**
 * How many changed rows are read at a time. It's low because rows may be large, and there is no earlier page to estimate their
 * size from.
 */
const changedRowsMax = 100;

export interface RowSource {
  readonly engine: Store["engine"];
  read<T>(work: (database: Database) => Promise<T>): Promise<T>;
}

type RowTarget = Pick<Store, "engine" | "read" | "write">;

export function rowSource(store: Pick<Store, "engine" | "read">): RowSource {
  return { engine: store.engine, read: async (work) => (await store.read(work)).value };
}

/** The sum of the SHA-256 hashes of rows, so their order doesn't matter and a row can be taken out again. */
class RowHash {
  rows = 0;
  #sum = 0n;

  add(table: Table, texts: Iterable<string>, sign: 1 | -1 = 1): void {
    for (const text of texts) {
      this.#sum += BigInt(sign) * BigInt(`0x${hash("sha256", table.name + text)}`);
      this.rows += sign;
    }
  }

  toString(): string {
    return BigInt.asUintN(256, this.#sum).toString(16).padStart(64, "0");
  }
}

export class RowCopy {
  /** The hash of the rows that the target has returned. */
  readonly hash = new RowHash();
  readonly #source: RowSource;
  readonly #target: RowTarget;
  readonly #tables: readonly Table[];
  /** The keys of rows that may differ, by table. */
  readonly #stale = new Map<string, Map<string, Row>>();

  /** Refuses databases with different schemas. */
  static async between(source: RowSource, target: RowTarget): Promise<RowCopy> {
    const theirs = await source.read((database) => tablesIn(database, source.engine));
    const tables = (await target.read((database) => tablesIn(database, target.engine))).value;
    if (JSON.stringify(theirs) !== JSON.stringify(tables))
      throw new MoveRefused(
        "The school's tables aren't those of this version of Lyceum. Use the version that the school runs, or start it once with this one.",
      );
    return new RowCopy(
      source,
      target,
      tables.filter(({ name }) => !localTables.includes(name)),
    );
  }

  private constructor(source: RowSource, target: RowTarget, tables: readonly Table[]) {
    this.#source = source;
    this.#target = target;
    this.#tables = tables;
  }

  /** The number of rows that `catchUp` has to copy. */
  get staleCount(): number {
    return this.#stale.values().reduce((count, keys) => count + keys.size, 0);
  }

  /** Goes through all rows once. `onProgress` gets the share of tables that are done. */
  async copyAll(onProgress: (table: string, fraction: number) => void): Promise<void> {
    for (const [index, table] of this.#tables.entries()) {
      let after: Row | null = null;
      for await (const { rows, isLast } of this.#pagesOf(table)) {
        const range: KeyRange = { after, upTo: isLast ? null : (rows.at(-1) ?? null) };
        await this.#replace(table, rows, (database) => rowsInRange(database, table, range), false);
        after = range.upTo;
        onProgress(table.name, index / this.#tables.length);
      }
      // Without statistics, the school's first queries would be slow.
      if (this.#target.engine === "postgres")
        await this.#target.write(({ database }) =>
          sql`analyze ${sql.table(table.name)}`.execute(tablesOf(database)),
        );
    }
  }

  markStale(changes: readonly ChangedRow[]): void {
    for (const { table: name, key } of changes) {
      const table = this.#tables.find((each) => each.name === name);
      if (table !== undefined) this.#markStale(table, key);
    }
  }

  /** Copies the stale rows. One stays stale if it needs a unique value that another stale row still has. */
  async catchUp(): Promise<void> {
    for (const table of this.#tables) {
      const stale = [...(this.#stale.get(table.name)?.values() ?? [])];
      this.#stale.delete(table.name);
      while (stale.length > 0) {
        const keys = stale.splice(-changedRowsMax);
        const select = (database: Database) => rowsWithKeys(database, table, keys);
        await this.#replace(table, await this.#source.read(select), select, true);
      }
    }
  }

  /** For a source that no longer changes. Afterwards, no row is stale. */
  async finish(): Promise<void> {
    for (let before = Number.POSITIVE_INFINITY; this.staleCount > 0; await this.catchUp()) {
      if (this.staleCount >= before)
        throw new MoveRefused(`Rows of ${[...this.#stale.keys()].join(", ")} differ after they were copied.`);
      before = this.staleCount;
    }
  }

  /** Reads the whole source again. */
  async hashSource(onProgress: (rows: number) => void): Promise<RowHash> {
    const sum = new RowHash();
    for (const table of this.#tables)
      for await (const { rows } of this.#pagesOf(table)) {
        sum.add(
          table,
          rows.map((row) => encode(row, table.columns)),
        );
        onProgress(sum.rows);
      }
    return sum;
  }

  async *#pagesOf(table: Table): AsyncGenerator<{ readonly rows: Row[]; readonly isLast: boolean }> {
    let after: Row | null = null;
    for (let limit = pageRowsMin; ;) {
      const range = { after, upTo: null };
      const rows: Row[] = await this.#source.read((database) => rowsInRange(database, table, range, limit));
      const isLast = rows.length < limit;
      yield { rows, isLast };
      if (isLast) return;
      after = rows.at(-1) ?? null;
      const fitting = Math.floor(
        (limit * pageCharactersMax) / rows.reduce((sum, row) => sum + sizeOf(row), 1),
      );
      limit = Math.max(pageRowsMin, Math.min(fitting, 4 * limit, pageRowsMax));
    }
  }

  /** Replaces the target's rows that `select` finds with `rows`. `areHashed` if they are already in the hash. */
  async #replace(
    table: Table,
    rows: readonly Row[],
    select: (database: Database) => Promise<Row[]>,
    areHashed: boolean,
  ): Promise<void> {
    const byText = (some: readonly Row[]) => new Map(some.map((row) => [encode(row, table.columns), row]));
    const without = (one: Map<string, Row>, other: Map<string, Row>) =>
      [...one].flatMap(([text, row]) => (other.has(text) ? [] : [row]));
    const wanted = byText(rows);
    let before = new Map<string, Row>();
    let isChanged = false;
    for (const batch of batchesBySize(rows)) {
      await this.#target.write(async ({ database }) => {
        if (batch.isFirst) {
          before = byText(await select(database));
          await deleteRows(database, table, without(before, wanted));
        }
        const missing = before.size === 0 ? batch.rows : without(byText(batch.rows), before);
        await insertRows(database, table, missing);
        isChanged ||= missing.length > 0 || before.size !== wanted.size;
      });
    }
    // Read the rows back in a write transaction, because there PostgreSQL uses the primary key even before it has statistics.
    const after = isChanged
      ? byText((await this.#target.write(({ database }) => select(database))).value)
      : before;
    if (areHashed) this.hash.add(table, before.keys(), -1);
    this.hash.add(table, after.keys());
    for (const row of [...without(wanted, after), ...without(after, wanted)]) this.#markStale(table, row);
  }

  #markStale(table: Table, row: Row): void {
    const keys = this.#stale.get(table.name) ?? new Map<string, Row>();
    this.#stale.set(table.name, keys.set(encode(row, table.key), row));
  }
}

/** A row as text that is the same on every database engine, so that rows can be compared and hashed. */
function encode(row: Row, columns: readonly string[]): string {
  return JSON.stringify(
    columns.map((column) => {
      const value = row[column];
      return value instanceof Uint8Array ? [Buffer.from(value).toString("base64")] : value;
    }),
  );
}

function sizeOf(row: Row): number {
  let size = 0;
  for (const value of Object.values(row))
    size += typeof value === "string" || value instanceof Uint8Array ? value.length : 8;
  return size;
}

/** Splits rows into batches by size, because a page can be larger than one command allows. Always yields at least one batch. */
function* batchesBySize(
  rows: readonly Row[],
): Generator<{ readonly rows: Row[]; readonly isFirst: boolean }> {
  let start = 0;
  let size = 0;
  for (const [index, row] of rows.entries()) {
    if (size > 2 * pageCharactersMax) {
      yield { rows: rows.slice(start, index), isFirst: start === 0 };
      [start, size] = [index, 0];
    }
    size += sizeOf(row);
  }
  yield { rows: rows.slice(start), isFirst: start === 0 };
}
