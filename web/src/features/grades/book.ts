/** The gradebook's data, as all its pages use it. Pure functions. */
import { calculator, type Terms } from "../../../../src/shared/grade-totals/calculation.ts";
import type { ReadOutput } from "../../client/contract.ts";

export {
  type CellState,
  cellStates,
  countedPoints,
  filteredPath,
  hasState,
  isAboveMax,
} from "../../../../src/shared/grade-totals/cell-states.ts";

export type Book = ReadOutput<"grades.getGradebook">;
export type Column = Book["columns"][number];
export type Row = ReadOutput<"grades.listGradebookRows">["items"][number];
export type Cell = Row["cells"][number];
export type CourseGrade = Row["total"]["ifNothingMore"];

const indexes = new WeakMap<Row, ReadonlyMap<string, Cell>>();

/** A row's cell in a column. Sorting and averages ask this 100,000 times in a large class. */
export function cellIn(row: Row, columnId: string): Cell | undefined {
  if (!indexes.has(row)) indexes.set(row, new Map(row.cells.map((cell) => [cell.columnId, cell])));
  return indexes.get(row)?.get(columnId);
}

/** Whether a 0 in this cell is one for missing work, which goes away when the work comes in. */
export const takesZeroForMissing = (cell: Cell, { work }: Column) =>
  cell.isMissing ||
  cell.isZeroForMissing === true ||
  (work?.isInPerson === true && cell.points === null && !cell.isToGrade);

/** Whether the student's grade is no longer the one that was finalized. */
export function differsFromRecord({ total, finalized }: Row): boolean {
  return finalized !== null && (finalized.percent !== total.percent || finalized.letter !== total.letter);
}

/** The rows by the server's own calculation, after a change to their cells or to the terms. An overridden grade stays. */
export function recalculated(rows: readonly Row[], terms: Terms): Row[] {
  const calculate = calculator(terms);
  return rows.map((row) => {
    const next = calculate(row.cells, null, row.total.absences?.count);
    return { ...row, cells: next.cells, total: row.total.calculated === null ? next.total : row.total };
  });
}
