/**
 * What a commit touched, in the same words on every engine: the name of each table, and a key for each id that one of
 * the rows had before or has now.
 */
import { crc32 } from "node:zlib";

/** Such as `notifications` and `notifications.person_id=0193…`. Null if anything may have changed, even the schema. */
export type Changes = readonly string[] | null;

/** Whether rows of `table` may have changed. */
export function touches(changes: Changes, table: string): boolean {
  return changes === null || changes.includes(table);
}

/** The names of columns with ids, such as `course_id`, `merged_into` and `owner_key`. PostgreSQL reads this pattern too. */
export const idColumn = /(^|_)(id|into|owner_key)$/;

/** Longer ids are cut, to keep the messages between nodes small. */
const idLengthMax = 64;

/** The key for rows of `table` that have this id in `column`. */
export function rowKey(table: string, column: string, id: string): string {
  return `${table}.${column}=${id.slice(0, idLengthMax)}`;
}

/** A key that counts as part of every commit. */
export const anyTable = "*";

/** A key as a small number, to save memory. If two get the same one, a read is repeated needlessly, and that is all. */
export function keyNumber(key: string): number {
  return crc32(key) >>> 2;
}

/** The `keyNumber` of each id's `rowKey`. */
export function rowKeyNumbers(table: string, column: string, ids: readonly string[]): number[] {
  const start = crc32(rowKey(table, column, ""));
  return ids.map((id) => (id === "" ? start : crc32(id.slice(0, idLengthMax), start)) >>> 2);
}
