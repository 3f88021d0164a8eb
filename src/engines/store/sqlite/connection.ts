/**
 * One connection to the database with its prepared statements. `node:sqlite` is synchronous, so a command that only
 * awaits its queries never lets another one run in between.
 */
import { DatabaseSync, type SQLInputValue, type StatementSync } from "node:sqlite";
import { LRUCache } from "lru-cache";
import { assert } from "#base/assert.ts";
import { isStorageFault } from "./storage-fault.ts";

export type ConnectionRole = "write" | "apply" | "read" | "maintain";

/** The result of a statement: rows, or how many rows it changed. */
export interface StatementResult {
  readonly rows: Record<string, unknown>[];
  readonly changes: number | bigint | null;
}

interface Prepared {
  readonly statement: StatementSync;
  /** Column names. Empty for a statement without rows. */
  readonly columns: readonly string[];
}

/** A command or read may only run statements that begin like this: no transaction control, DDL or PRAGMA. */
const allowedStatement = /^\s*(?:select|insert|update|delete|with|values|replace|explain)\b/i;

/** How long a connection waits for a lock. */
export const lockWaitMsMax = 5_000;

export class Connection {
  readonly database: DatabaseSync;
  readonly #prepared: LRUCache<string, Prepared>;
  readonly #columns = new Map<string, readonly string[]>();
  /** Bytes of text and blobs bound so far. The writer resets it to estimate the size of its batch. */
  boundBytes = 0;
  /** The last error caused by the disk, not by the statement. The writer resets it. */
  storageFault: Error | null = null;

  constructor(file: string, role: ConnectionRole, statementsMax: number) {
    this.database = new DatabaseSync(file, {
      readOnly: role === "read",
      // A replica that applies changesets must not run cascades or checks a second time.
      enableForeignKeyConstraints: role === "write",
      timeout: lockWaitMsMax,
    });
    this.#prepared = new LRUCache({ max: statementsMax });
    this.database.exec(`PRAGMA synchronous = NORMAL; PRAGMA wal_autocheckpoint = 0; PRAGMA temp_store = MEMORY;
      PRAGMA journal_size_limit = ${64 << 20}; PRAGMA cache_size = ${role === "write" ? -32_768 : -8_192}`);
  }

  /** Runs a statement of a command or a read. */
  run(sql: string, parameters: readonly unknown[]): StatementResult {
    try {
      const { statement, columns } = this.#prepare(sql);
      const values = this.#bind(parameters);
      if (columns.length === 0) return { rows: [], changes: statement.run(...values).changes };
      const rows = statement.all(...values) as unknown as readonly unknown[][];
      return { rows: rows.map((row) => objectOf(columns, row)), changes: null };
    } catch (error) {
      if (isStorageFault(error)) this.storageFault = error;
      throw error;
    }
  }

  /** The names of a table's columns, in their order. */
  columnsOf(table: string): readonly string[] {
    const columns =
      this.#columns.get(table) ??
      this.run("select name from pragma_table_info(?) order by cid", [table]).rows.map(({ name }) =>
        String(name),
      );
    this.#columns.set(table, columns);
    return columns;
  }

  /** Clears all prepared statements after a change of the schema. */
  forgetStatements(): void {
    this.#columns.clear();
    this.#prepared.clear();
  }

  close(): void {
    this.#prepared.clear();
    if (this.database.isOpen) this.database.close();
  }

  #prepare(sql: string): Prepared {
    const known = this.#prepared.get(sql);
    if (known !== undefined) return known;
    assert(allowedStatement.test(sql), `only queries may be run here, not: ${sql.slice(0, 80)}`);
    const statement = this.database.prepare(sql);
    const columns = statement.columns().map(({ name }) => name);
    // Objects are slow and have no prototype. We turn lists into the same objects as every other engine.
    statement.setReturnArrays(true);
    const prepared = { statement, columns };
    this.#prepared.set(sql, prepared);
    return prepared;
  }

  /** `node:sqlite` binds every number as floating-point, so `'a' || 5` would be 'a5.0'. A bigint stays whole. */
  #bind(parameters: readonly unknown[]): SQLInputValue[] {
    const values: unknown[] = new Array(parameters.length);
    for (let place = 0; place < parameters.length; place++) {
      const value = parameters[place];
      if (typeof value === "string") this.boundBytes += value.length;
      else if (value instanceof Uint8Array) this.boundBytes += value.byteLength;
      values[place] = typeof value === "number" && Number.isSafeInteger(value) ? BigInt(value) : value;
    }
    return values as SQLInputValue[];
  }
}

function objectOf(columns: readonly string[], row: readonly unknown[]): Record<string, unknown> {
  const object: Record<string, unknown> = {};
  for (let place = 0; place < columns.length; place++) object[columns[place] as string] = row[place];
  return object;
}
