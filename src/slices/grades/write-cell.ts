/** Sets a cell, with its history and event. The caller has checked that this is allowed. */

import type { Step } from "#kernel/declare/step.ts";
import { translatable } from "#shared/languages.ts";
import { type ActivityRow, holdsEnteredGrades } from "#slices/activities/api.ts";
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
  /** From `releaseOfEntry`, if someone enters a grade. */
  readonly release?: Pick<GradeCellsTable, "is_held" | "shown_at"> | undefined;
  /** The maximum that the new grade is out of. */
  readonly hundredthsMax: number;
  readonly reason: string;
  readonly by: string;
  readonly importId: string | null;
}

/** Why an assistant can't make this change, or null. `hasPoints` is false if it enters no new grade. */
export function whyInstructorOnly(
  { columns }: Book,
  line: Line | undefined,
  { columnId, hasPoints }: { readonly columnId: string; readonly hasPoints: boolean },
): string | null {
  const column = columns.find((each) => each.columnId === columnId);
  const cell = line?.cells.find((each) => each.columnId === columnId);
  // A 0 for missing work is temporary, so it doesn't count as a released grade.
  const isReleased = cell?.isReleased && !cell.isZeroForMissing;
  // Some work shows an entered grade without a release by an instructor.
  if (hasPoints && column?.work && column.posted && !isReleased)
    return translatable(
      "This grade isn't released yet, so only an instructor can enter it in the gradebook.",
    );
  // Solutions wait until everyone has a returned paper, a grade or an excuse, so a change to any other cell could open them.
  if (column?.work?.isInPerson && !isReleased)
    return translatable(
      "This student may still take the exam, so only an instructor can decide about their grade.",
    );
  return null;
}

/** When the student sees a grade that is being entered. A correction is shown like the grade that it corrects. */
export async function releaseOfEntry(
  { tx, now }: Pick<Step<GradesTables>, "tx" | "now">,
  column: ActivityRow,
  before: GradeCellsTable | undefined,
  after: CellChange["after"],
): Promise<CellChange["release"]> {
  if (after.hundredths === null || after.is_for_missing) return { is_held: false, shown_at: null };
  if (before?.hundredths === after.hundredths) return undefined;
  const isCorrection = before !== undefined && before.hundredths !== null && !before.is_for_missing;
  return { is_held: isCorrection ? before.is_held : await holdsEnteredGrades(tx, column), shown_at: now };
}

/** Does nothing if the cell already has this value. */
export async function writeCell(
  { tx, now, newId, emit }: Pick<Step<GradesTables>, "tx" | "now" | "newId" | "emit">,
  { courseId, columnId, studentId, before, after, release, hundredthsMax, reason, by, importId }: CellChange,
): Promise<void> {
  const { hundredths = null, excused = false, is_for_missing = false } = before ?? {};
  if (hundredths === after.hundredths && excused === after.excused && is_for_missing === after.is_for_missing)
    return;
  const key = { column_id: columnId, student_id: studentId, course_id: courseId };
  const isSameGrade = before?.hundredths === after.hundredths;
  const row = {
    ...after,
    ...release,
    ...(!isSameGrade && { hundredths_max: hundredthsMax }),
    version: (before?.version ?? 1) + 1,
  };
  await tx
    .insertInto("grade_cells")
    .values({ ...key, is_held: false, ...row })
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
