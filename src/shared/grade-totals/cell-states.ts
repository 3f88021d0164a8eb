/** What a cell of the gradebook can be. Its pages, its filters and the check before final grades all ask here. */
import type { GradeCell } from "./schema.ts";

/** The points that a cell is worth, after any curve. Null without a grade, and if the student is excused. */
export function countedPoints(cell: GradeCell | undefined): number | null {
  return cell === undefined || cell.isExcused ? null : (cell.curvedPoints ?? cell.points);
}

/** Extra credit has no maximum. */
export const isAboveMax = (points: number | null, pointsMax: number) =>
  pointsMax > 0 && (points ?? 0) > pointsMax;

const isInState = {
  to_grade: (cell) => cell.isToGrade === true,
  unreleased: (cell) => cell.points !== null && !cell.isReleased && !cell.isExcused,
  late: (cell) => cell.isLate === true,
  missing: (cell) => cell.isMissing,
  empty: (cell) => cell.fate === "ungraded" && !cell.isToGrade,
  excused: (cell) => cell.isExcused,
  dropped: (cell) => cell.fate === "dropped",
  replaced: (cell) => cell.replacedBy !== undefined,
  not_counted: (cell) =>
    countedPoints(cell) !== null && ["left_out", "weightless", "extra_alone"].includes(cell.fate),
  overridden: (cell) => cell.isOverride && !cell.isZeroForMissing,
} satisfies Record<string, (cell: GradeCell) => boolean>;

/** A cell can be in several of these. */
export type CellState = keyof typeof isInState;
export const cellStates = Object.keys(isInState) as CellState[];
export const hasState = (cell: GradeCell | undefined, state: CellState) =>
  cell !== undefined && isInState[state](cell);

/** The gradebook's page with only the cells in a state, and with `columnId`, only those of one column. */
export function filteredPath(
  courseId: string,
  state: CellState | "all" | "changed",
  columnId?: string,
): string {
  return `/courses/${courseId}/grades?${new URLSearchParams({ state, ...(columnId && { column: columnId }) })}`;
}
