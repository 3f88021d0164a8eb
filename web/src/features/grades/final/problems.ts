/** What would make final grades wrong. Pure functions. */
import {
  type Book,
  type Cell,
  type CellState,
  type Column,
  cellIn,
  countedPoints,
  hasState,
  type Row,
} from "../book.ts";

/** In the order in which they are listed. Those that are states of a cell can be shown in the gradebook. */
const aboutCells = {
  anonymous: (_, column) => column.hidesNames,
  to_grade: (cell) => hasState(cell, "to_grade"),
  // An empty cell doesn't count as 0. It's left out, which raises most totals.
  empty: (cell, column) => hasState(cell, "empty") && !column.hidesNames,
  missing: (cell) => cell.fate === "missing_ignored",
  unreleased: (cell) => hasState(cell, "unreleased"),
  not_counted: (cell) => hasState(cell, "not_counted"),
  above_max: (cell, { pointsMax }) =>
    pointsMax > 0 && countedPoints(cell) !== null && (cell.points ?? 0) > pointsMax,
} satisfies Partial<Record<CellState | "anonymous" | "above_max", (cell: Cell, column: Column) => boolean>>;

export type ColumnProblemKind = keyof typeof aboutCells;

export interface ColumnProblem {
  readonly kind: ColumnProblemKind;
  readonly column: Column;
  /** The number of students. */
  readonly count: number;
}

/** A column that is left out of the total has only that problem. */
export function columnProblems({ columns }: Book, rows: readonly Row[]): ColumnProblem[] {
  return (Object.keys(aboutCells) as ColumnProblemKind[]).flatMap((kind) =>
    columns.flatMap((column) => {
      const applies = (cell: Cell | undefined) =>
        cell !== undefined &&
        (column.counts ? aboutCells[kind](cell, column) : kind === "not_counted" && !cell.isUnassigned);
      const count = rows.filter((row) => applies(cellIn(row, column.columnId))).length;
      return count === 0 ? [] : [{ kind, column, count }];
    }),
  );
}

export interface SchemeProblem {
  readonly kind: "weights" | "empty_category" | "no_letters" | "below_letters";
  readonly title?: string;
  readonly percent?: number;
}

export function schemeProblems({ scheme, columns }: Book): SchemeProblem[] {
  const weighted = scheme.method === "weighted" ? scheme.categories.filter(({ weight }) => weight > 0) : [];
  const sum = weighted.reduce((all, { weight }) => all + weight, 0);
  const lowest = Math.min(...scheme.letters.map(({ from }) => from));
  const isUsed = (categoryId: string) =>
    columns.some((column) => column.categoryId === categoryId && column.counts);
  const problems: (SchemeProblem | false)[] = [
    // Three thirds of 33.33 are meant to be the whole.
    weighted.length > 0 && Math.abs(sum - 100) > 0.05 && { kind: "weights", percent: sum },
    ...weighted.map(
      ({ categoryId, title }) => !isUsed(categoryId) && { kind: "empty_category" as const, title },
    ),
    scheme.letters.length === 0
      ? { kind: "no_letters" }
      : lowest > 0 && { kind: "below_letters", percent: lowest },
  ];
  return problems.filter((problem) => problem !== false);
}
