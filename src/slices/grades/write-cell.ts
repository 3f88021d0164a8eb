/** Sets a cell, with its history and event. The caller has checked that this is allowed. */

import type { Step } from "#kernel/declare/step.ts";
import { translatable } from "#shared/languages.ts";
import { cellChanged } from "./events.ts";
import type { Book, Line } from "./gradebook.ts";
import type { GradeCellsTable, GradesTables } from "./tables.ts";

export interface CellChange {
  readonly courseId: string;
  readonly columnId: string;
  readonly studentId: string;
  /** The cell when its version was checked. */
  readonly before: Pick<GradeCellsTable, "hundredths" | "excused" | "is_for_missing" | "version"> | undefined;
  readonly after: Pick<GradeCellsTable, "hundredths" | "excused" | "is_for_missing">;
  /** The maximum that the new grade is out of. */
  readonly hundredthsMax: number;
  readonly reason: string;
  readonly by: string;
  readonly importId: string | null;
}

/** Why an assistant can't enter points in this cell, or null. Students see an override immediately, so it would release a grade. */
export function whyInstructorOnly(
  { columns }: Book,
  line: Line | undefined,
  columnId: string,
): string | null {
  const isShown = columns.some((each) => each.columnId === columnId && each.work !== null && each.posted);
  return isShown && !line?.cells.some((cell) => cell.columnId === columnId && cell.isReleased)
    ? translatable("This grade isn't released yet, so only an instructor can enter it in the gradebook.")
    : null;
}

/** Does nothing if the cell already has this value. */
export async function writeCell(
  { tx, now, newId, emit }: Pick<Step<GradesTables>, "tx" | "now" | "newId" | "emit">,
  { courseId, columnId, studentId, before, after, hundredthsMax, reason, by, importId }: CellChange,
): Promise<void> {
  const { hundredths = null, excused = false, is_for_missing = false } = before ?? {};
  if (hundredths === after.hundredths && excused === after.excused && is_for_missing === after.is_for_missing)
    return;
  const key = { column_id: columnId, student_id: studentId, course_id: courseId };
  const isSameGrade = before?.hundredths === after.hundredths;
  const row = {
    ...after,
    ...(!isSameGrade && { hundredths_max: hundredthsMax }),
    version: (before?.version ?? 1) + 1,
  };
  await tx
    .insertInto("grade_cells")
    .values({ ...key, ...row })
    .onConflict((conflict) => conflict.columns(["column_id", "student_id"]).doUpdateSet(row))
    .execute();
  await tx
    .insertInto("grade_cell_changes")
    .values({
      id: newId(),
      ...key,
      hundredths_before: hundredths,
      hundredths_after: after.hundredths,
      excused_before: excused,
      excused_after: after.excused,
      reason,
      changed_by: by,
      changed_at: now,
      import_id: importId,
    })
    .execute();
  emit(cellChanged, { columnId, courseId, studentId });
}
