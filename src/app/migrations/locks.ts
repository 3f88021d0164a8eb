/** Saves the locks with which an update keeps a result as it was. */
import type { GradeLock } from "#contributions/gradebook.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { GradesTables } from "#slices/grades/tables.ts";

/** A cell in which nothing was ever entered. */
const emptyCell = {
  hundredths: null,
  hundredths_max: null,
  is_for_missing: false,
  is_held: false,
  shown_at: null,
  excused: false,
  version: 1,
};

export async function saveLock(
  database: Database,
  place: Pick<GradesTables["grade_cells"], "column_id" | "student_id" | "course_id">,
  lock: GradeLock | null,
): Promise<void> {
  const db = tablesOf<GradesTables>(database);
  if (lock === null) {
    const { numDeletedRows } = await db
      .deleteFrom("grade_cells")
      .where("column_id", "=", place.column_id)
      .where("student_id", "=", place.student_id)
      .where("version", "=", emptyCell.version)
      .where("hundredths", "is", null)
      .where("excused", "=", false)
      .executeTakeFirstOrThrow();
    if (numDeletedRows > 0) return;
  }
  await db
    .insertInto("grade_cells")
    .values({ ...place, ...emptyCell, lock })
    .onConflict((conflict) => conflict.columns(["column_id", "student_id"]).doUpdateSet({ lock }))
    .execute();
}
