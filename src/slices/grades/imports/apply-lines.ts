/**
 * Applies the cells of an import of grades. A cell that has changed since the preview is skipped and reported, so
 * graders never overwrite each other.
 */

import type { School } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { type GradeScope, watchGradesInStep } from "#kernel/contributions/grade-changes.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { Applier, LineQuery } from "#kernel/imports/spec.ts";
import { hasLateDays } from "#slices/activities/api.ts";
import { loadCourseAccess, manages, studentIdsOf } from "#slices/courses/api.ts";
import { activeActor, unlessAllowed } from "#slices/identity/api.ts";
import { gradesOfCells } from "../changes/scopes.ts";
import { type Book, type Line, loadBook, loadLines, requireColumn } from "../gradebook.ts";
import { keepsGradebookOfImport } from "../policy.ts";
import type { GradeImportCellsTable, GradeImportsTable, GradesTables } from "../tables.ts";
import { releaseOfEntry, whyInstructorOnly, writeCell } from "../write-cell.ts";

/** Each cell takes three rows and an event. */
const cellsPerStepMax = 60;

type Cell = GradeImportCellsTable;

export const gradeApplier: Applier<GradesTables, GradeImportsTable, Cell> = {
  problem: unlessAllowed(keepsGradebookOfImport),
  pending: (cells, row) => cellsToSet(cells, row).limit(cellsPerStepMax),
  apply: setCells,
  advance: (row, position, done) => ({
    applied_to: position,
    applied: row.applied + done.filter((cell) => cell.skipped === null).length,
  }),
};

async function setCells(
  step: Step<GradesTables>,
  row: GradeImportsTable,
  cells: readonly Cell[],
  slices: readonly Slice[],
) {
  const { tx, now } = step;
  const book = await loadBook(tx, row.course_id, slices);
  const studentIds = [...new Set(cells.map((cell) => cell.student_id))];
  const lines = await loadLines(tx, book, { studentIds, reader: "staff", now });
  const set = await tx
    .selectFrom("grade_cells")
    .selectAll()
    .where("course_id", "=", row.course_id)
    .where("student_id", "in", studentIds)
    .execute();
  const present = await studentIdsOf(tx, row.course_id);
  const by = row.applied_by ?? row.made_by;
  const isInstructor = manages(await loadCourseAccess(tx, await activeActor(tx, by), row.course_id));
  const announce = await watchGradesInStep(step, slices, scopeOf(row, cells));
  const results: Partial<Cell>[] = [];
  for (const cell of cells) {
    const line = lines.get(cell.student_id);
    const change = { columnId: cell.column_id, hasPoints: cell.hundredths !== null };
    const problem = present.has(cell.student_id)
      ? (changedSince(cell, book, line) ?? (isInstructor ? null : whyInstructorOnly(book, line, change)))
      : "This student is no longer in the course.";
    results.push(problem === null ? {} : { skipped: problem });
    if (problem !== null) continue;
    const before = set.find(
      (each) => each.column_id === cell.column_id && each.student_id === cell.student_id,
    );
    // Changing an excuse keeps the cell's points, and must not turn a temporary 0 for missing work into a permanent one.
    const is_for_missing =
      cell.hundredths === 0 && before?.is_for_missing === true && cell.excused !== before.excused;
    const after = { hundredths: cell.hundredths, excused: cell.excused, is_for_missing };
    const column = requireColumn(book, cell.column_id);
    await writeCell(step, {
      courseId: row.course_id,
      columnId: cell.column_id,
      studentId: cell.student_id,
      before,
      after,
      release: await releaseOfEntry(step, column, before, after),
      hundredthsMax: column.points_max_hundredths,
      reason: `CSV: ${row.file_name}`.slice(0, 500),
      by,
      importId: row.id,
    });
  }
  await announce();
  return results;
}

const scopeOf = ({ course_id }: GradeImportsTable, cells: readonly Cell[]) =>
  gradesOfCells(
    course_id,
    cells.map((cell) => ({ columnId: cell.column_id, studentId: cell.student_id })),
  );

/** The grades that applying can change. The preview has shown the cells themselves, and only late days can change others. */
export async function gradesOfImport(school: School, row: GradeImportsTable): Promise<GradeScope | null> {
  if (!(await hasLateDays(school, row.course_id))) return null;
  const all = tablesOf<GradesTables>(school.database)
    .selectFrom("grade_import_cells as line")
    .selectAll()
    .where("import_id", "=", row.id);
  const cells = await cellsToSet(all, row).execute();
  return cells.length === 0 ? null : { ...scopeOf(row, cells), forecast: () => ({ cells }) };
}

/** The cells to set: changes, and conflicts resolved in favor of the file. */
function cellsToSet(cells: LineQuery<Cell>, row: GradeImportsTable): LineQuery<Cell> {
  return cells
    .where("position", ">", row.applied_to)
    .where((each) =>
      each.or([
        each("outcome", "=", "change"),
        each.and([
          each("outcome", "=", "conflict"),
          row.default_choice === "file"
            ? each.or([each("choice", "=", "file"), each("choice", "is", null)])
            : each("choice", "=", "file"),
        ]),
      ]),
    );
}

/** Why a cell is skipped, or null if it hasn't changed since the preview. */
function changedSince(cell: GradeImportCellsTable, book: Book, line: Line | undefined): string | null {
  const here = line?.cells.find(({ columnId }) => columnId === cell.column_id);
  if (here === undefined) return "This column no longer exists.";
  const { points_max_hundredths: max } = requireColumn(book, cell.column_id);
  if (cell.hundredths !== null && (cell.hundredths_max ?? max) !== max)
    return "The maximum changed after the preview, so these points weren't imported. Check them, then import the file again.";
  const hundredths = here.points === null ? null : Math.round(here.points * 100);
  const isSame =
    here.version === cell.here_version &&
    hundredths === cell.here_hundredths &&
    here.isExcused === cell.here_excused;
  if (isSame) return null;
  const now = here.isExcused ? "excused" : here.points === null ? "no grade" : `${here.points} points`;
  return `Someone changed this to ${now} after the preview, so it wasn't overwritten. Import the file again to compare.`;
}
