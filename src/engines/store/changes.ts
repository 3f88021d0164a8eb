/**
 * What a commit touched, in the same words on every engine: the name of each table, and a key for each id that one of
 * the rows had before or has now.
 */

/** Such as `notices` and `notices.person_id=0193…`. Null if anything may have changed, even the schema. */
export type Changes = readonly string[] | null;

/** The names of columns with ids, such as `course_id` and `merged_into`. PostgreSQL reads this pattern too. */
export const idColumn = /(^|_)(id|into)$/;

/** Longer ids are cut, to keep the messages between nodes small. */
const idLengthMax = 64;

/** The key for rows of `table` that have this id in `column`. */
export function rowKey(table: string, column: string, id: string): string {
  return `${table}.${column}=${id.slice(0, idLengthMax)}`;
}
