/**
 * Deletes many rows in small steps: a limited number per call, until nothing is left. Related files and tables must be
 * deleted first, by the slice itself.
 */
import type { Kysely } from "kysely";

/** For rows that can hold a whole essay. Deleted rows go into the log, where an entry has at most 32 MiB. */
export const largeRowsAtOnce = 40;

/** The tables whose rows have these columns. */
export type TablesWith<Tables, Columns> = {
  [Table in keyof Tables]: Tables[Table] extends Columns ? Table : never;
}[keyof Tables] &
  string;

interface OfCourse {
  readonly id: string;
  readonly course_id: string;
}

/** Deletes rows of a course from the first of these tables that has any. Returns whether there were any. */
export async function dropRowsOfCourse<Tables>(
  tx: Kysely<Tables>,
  tables: readonly TablesWith<Tables, OfCourse>[],
  courseId: string,
  rowsAtOnce = 300,
): Promise<boolean> {
  const db = tx as unknown as Kysely<Record<string, OfCourse>>;
  for (const table of tables as readonly string[]) {
    const { numDeletedRows } = await db
      .deleteFrom(table)
      .where("id", "in", (each) =>
        each.selectFrom(table).select("id").where("course_id", "=", courseId).limit(rowsAtOnce),
      )
      .executeTakeFirstOrThrow();
    if (numDeletedRows > 0n) return true;
  }
  return false;
}
