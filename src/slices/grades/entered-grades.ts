/** What releasing and grading work do to the grades that were entered over it. */

import type { CellStep, CellsOfColumn } from "#contributions/gradebook.ts";
import { tablesOf } from "#engines/store/port.ts";
import { isAmong } from "#slices/courses/api.ts";
import { columnUpdated } from "./events.ts";
import type { GradesTables } from "./tables.ts";
import { writeCell } from "./write-cell.ts";

const isOfStudents = ({ studentIds }: CellsOfColumn) =>
  isAmong("student_id", studentIds === null ? undefined : new Set(studentIds));

export async function setHeld({ tx, now, emit }: CellStep, cells: CellsOfColumn, isHeld: boolean) {
  const { courseId, columnId } = cells;
  const { numUpdatedRows } = await tablesOf<GradesTables>(tx)
    .updateTable("grade_cells")
    .set({ is_held: isHeld, shown_at: now })
    .where("column_id", "=", columnId)
    .where(isOfStudents(cells))
    .where("hundredths", "is not", null)
    .where("is_for_missing", "=", false)
    .where("is_held", "=", !isHeld)
    .executeTakeFirstOrThrow();
  if (numUpdatedRows > 0) emit(columnUpdated, { columnId, courseId });
}

export async function replaceGrades(step: CellStep & { readonly by: string }, cells: CellsOfColumn) {
  const { courseId, columnId } = cells;
  const tx = tablesOf<GradesTables>(step.tx);
  const rows = await tx
    .selectFrom("grade_cells")
    .selectAll()
    .where("column_id", "=", columnId)
    .where(isOfStudents(cells))
    .execute();
  for (const before of rows)
    await writeCell(
      { ...step, tx },
      {
        ...{ courseId, columnId, studentId: before.student_id, before, by: step.by, importId: null },
        after: { hundredths: null, excused: before.excused, is_for_missing: false },
        hundredthsMax: before.hundredths_max ?? 0,
        reason: "The work was graded again.",
      },
    );
}
