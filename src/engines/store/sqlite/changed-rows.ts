/**
 * Finds out which rows a changeset touched. `node:sqlite` can't iterate over one, so this reads the format that
 * SQLite's `sqlite3session.c` describes: for each table a header, then its changes.
 */
import { idColumn, rowKey } from "../changes.ts";
import type { ChangedRow } from "../move/departure.ts";
import type { Connection } from "./connection.ts";

const tableMark = 0x54;
const updateMark = 0x17;
const valueTypes = { integer: 1, real: 2, text: 3, blob: 4 } as const;

/** The keys of `changes.ts` for changesets that `connection` has just committed. */
export function changedRows(connection: Connection, changesets: readonly Uint8Array[]): string[] {
  const keys = new Set<string>();
  for (const changeset of changesets) {
    const reader = new ChangesetReader(changeset);
    while (reader.next === tableMark) readTable(connection, reader, keys);
  }
  return [...keys];
}

function readTable(connection: Connection, reader: ChangesetReader, keys: Set<string>): void {
  const { table, isKey } = reader.header();
  const columns = connection.columnsOf(table);
  const ids = columns.filter((column) => idColumn.test(column));
  const byKey = columns.filter((_, at) => isKey[at]).map((column) => `"${column}" = ?`);
  const lookUp = `select "${ids.join('", "')}" from "${table}" where ${byKey.join(" and ")}`;
  const add = (column: string, id: unknown) => {
    if (typeof id === "string") keys.add(rowKey(table, column, id));
  };

  keys.add(table);
  while (reader.isAtChange) {
    const [mark] = reader.take(2);
    const row = isKey.map(() => reader.value());
    for (const column of ids) add(column, row[columns.indexOf(column)]);
    if (mark !== updateMark) continue;
    // An update only has the primary key and the columns that changed, so the new ids come from the database.
    for (const _ of isKey) reader.value();
    if (ids.length === 0) continue;
    const key = row.filter((_, at) => isKey[at]);
    const [updated] = connection.run(lookUp, key).rows;
    for (const column of ids) add(column, updated?.[column]);
  }
}

/** The primary keys of all rows in changesets that `connection` has just committed. */
export function* changedKeys(
  connection: Connection,
  changesets: readonly Uint8Array[],
): Generator<ChangedRow> {
  for (const reader of changesets.map((changeset) => new ChangesetReader(changeset)))
    while (reader.next === tableMark) {
      const { table, isKey } = reader.header();
      const columns = connection.columnsOf(table);
      while (reader.isAtChange) {
        const [mark] = reader.take(2);
        const row = columns.map((column) => [column, reader.value()] as const);
        // A new key is a deletion and an insertion, so the new values of an update don't matter.
        if (mark === updateMark) for (const _ of columns) reader.value();
        const key = row
          .filter((_, at) => isKey[at])
          .map(([column, value]) => [column, typeof value === "string" ? value : Number(value)]);
        yield { table, key: Object.fromEntries(key) };
      }
    }
}

class ChangesetReader {
  readonly #bytes: Buffer;
  #at = 0;

  constructor({ buffer, byteOffset, byteLength }: Uint8Array) {
    this.#bytes = Buffer.from(buffer, byteOffset, byteLength);
  }

  get next(): number | undefined {
    return this.#bytes[this.#at];
  }

  get isAtChange(): boolean {
    return this.next !== undefined && this.next !== tableMark;
  }

  take(count: number): Buffer {
    this.#at += count;
    return this.#bytes.subarray(this.#at - count, this.#at);
  }

  header(): { readonly table: string; readonly isKey: readonly boolean[] } {
    this.#at++;
    const isKey = [...this.take(this.#length())].map((flag) => flag !== 0);
    const table = this.take(this.#bytes.indexOf(0, this.#at) - this.#at).toString();
    this.#at++;
    return { table, isKey };
  }

  value(): unknown {
    switch (this.#bytes.readUInt8(this.#at++)) {
      case valueTypes.integer:
        return this.take(8).readBigInt64BE();
      case valueTypes.real:
        return this.take(8).readDoubleBE();
      case valueTypes.text:
        return this.take(this.#length()).toString();
      case valueTypes.blob:
        return this.take(this.#length());
      default:
        return null;
    }
  }

  /** Seven bits per byte, the highest first. */
  #length(): number {
    for (let length = 0; ;) {
      const byte = this.#bytes.readUInt8(this.#at++);
      length = length * 128 + (byte & 127);
      if (byte < 128) return length;
    }
  }
}
