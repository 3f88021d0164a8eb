/** Everything in the gradebook that has one number for each student: columns, subtotals and totals. Pure functions. */
import { type Book, type Column, cellIn, countedPoints, type Row } from "./book.ts";

export interface Figure {
  readonly id: string;
  readonly title: string;
  readonly unit: "points" | "percent";
  /** Where its histogram ends, unless someone has more. */
  readonly max: number;
  valueFor(row: Row): number | null;
}

export function columnFigure({ columnId, title, pointsMax }: Column): Figure {
  return {
    id: columnId,
    title,
    unit: "points",
    max: pointsMax,
    valueFor: (row) => countedPoints(cellIn(row, columnId)),
  };
}

export function percentFigure(id: string, title: string, valueFor: Figure["valueFor"]): Figure {
  return { id, title, unit: "percent", max: 100, valueFor };
}

/** The subtotal of each category. */
export function categoryFigures({ scheme }: Book): Figure[] {
  return scheme.categories.map(({ categoryId, title }) =>
    percentFigure(
      categoryId,
      title,
      ({ total }) => total.categories.find((each) => each.categoryId === categoryId)?.percent ?? null,
    ),
  );
}

/** The figure's values, lowest first. Students without a value are left out. */
export function valuesOf(figure: Figure, rows: readonly Row[]): number[] {
  return rows.flatMap((row) => figure.valueFor(row) ?? []).sort((one, other) => one - other);
}

export interface Sorting {
  /** Null for the students' names. */
  readonly figure: Figure | null;
  readonly isDescending: boolean;
}

/** `rows` must already be sorted by name. Students without a value are last in both directions. */
export function sorted(rows: readonly Row[], { figure, isDescending }: Sorting): readonly Row[] {
  if (figure === null) return isDescending ? rows.toReversed() : rows;
  const keyOf = (row: Row) => {
    const value = figure.valueFor(row);
    return value === null ? Number.MAX_SAFE_INTEGER : isDescending ? -value : value;
  };
  return rows.toSorted((one, other) => keyOf(one) - keyOf(other));
}
