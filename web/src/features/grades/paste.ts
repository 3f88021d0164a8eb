/** What typing or pasting into the gradebook would change, and what of it can't be saved. Pure functions. */

import type { Text } from "../../ui/text.ts";
import type { Column, Row } from "./book.ts";
import { readTyped, type Spot } from "./cell-text.ts";
import type { CellChange } from "./use-cells.ts";

export interface Table {
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
}

/** Why a value can't be saved. `outside` is below the last student or beyond the last column. */
const problems = ["number", "ambiguous", "range", "fixed", "outside"] as const;
export type Problem = (typeof problems)[number];

export interface Skipped {
  readonly problem: Problem;
  readonly value: string;
  /** Null outside of the table. */
  readonly student: string | null;
}

/** The points set in the gradebook itself, without those from an assignment. */
export function ownPoints(cell: Row["cells"][number], column: Pick<Column, "assignmentId">): number | null {
  return column.assignmentId !== null && !cell.isOverride ? null : cell.points;
}

/** What `value` would change in a cell. Null if it is already there. */
export function changeFor({ columns, rows }: Table, at: Spot, value: string): CellChange | Problem | null {
  const [line, column] = [rows[at.row], columns[at.column]];
  const cell = line?.cells.find(({ columnId }) => columnId === column?.columnId);
  if (line === undefined || column === undefined || cell === undefined) return "outside";
  if (column.hidesNames) return "fixed";
  const read = readTyped(value, column.pointsMax);
  if ("problem" in read) return read.problem;
  const points = read.excused ? ownPoints(cell, column) : read.points;
  if (points === ownPoints(cell, column) && read.excused === cell.isExcused) return null;
  return { column, student: line.student, cell, points, excused: read.excused };
}

/**
 * What pasted lines would change, with the first value in the cell at `at`. Empty values leave what is there: a list with
 * gaps must not delete grades.
 */
export function readPaste(
  table: Table,
  at: Spot,
  lines: readonly (readonly string[])[],
): { readonly cellChanges: readonly CellChange[]; readonly skipped: readonly Skipped[] } {
  const cellChanges: CellChange[] = [];
  const skipped: Skipped[] = [];
  for (const [down, line] of lines.entries())
    for (const [right, value] of line.entries()) {
      if (isEmpty(value)) continue;
      const row = at.row + down;
      const cellChange = changeFor(table, { row, column: at.column + right }, value);
      if (typeof cellChange === "string")
        skipped.push({
          problem: cellChange,
          value: value.trim(),
          student: cellChange === "outside" ? null : (table.rows[row]?.student.name ?? null),
        });
      else if (cellChange !== null) cellChanges.push(cellChange);
    }
  return { cellChanges, skipped };
}

function isEmpty(value: string): boolean {
  const read = readTyped(value, 0);
  return !("problem" in read) && read.points === null && !read.excused;
}

const examplesMax = 3;

/** Says what wasn't saved and why, with the first values of each kind. Empty if there is nothing to say. */
export function skippedText(skipped: readonly Skipped[], text: Text): string {
  if (skipped.length === 0) return "";
  const reasons = problems.flatMap((problem) => {
    const values = skipped.filter((each) => each.problem === problem);
    if (values.length === 0) return [];
    const shown = values
      .slice(0, examplesMax)
      .map(({ value, student }) => (student === null ? value : `${value} (${student})`));
    const more = values.length - shown.length;
    if (more > 0) shown.push(text("grid.more", { count: more }));
    return [text(`grid.skipped.${problem}`, { values: shown.join(", ") })];
  });
  return [text("grid.notSaved", { count: skipped.length }), ...reasons].join(" ");
}
