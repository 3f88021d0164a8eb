/** What the grid shows from left to right, after the students' names. */
import { text } from "../../../ui/text.ts";
import type { Book, Column } from "../book.ts";
import { categoryFigures, columnFigure, type Figure, percentFigure } from "../figures.ts";

export interface Layout {
  readonly total: Figure;
  readonly ifNothingMore: Figure;
  readonly columns: readonly Column[];
  /** Subtotals, and late days. */
  readonly summaries: readonly Figure[];
  /** All of the above, in order. */
  readonly figures: readonly Figure[];
}

export function layoutOf(book: Book, columns: readonly Column[]): Layout {
  const total = percentFigure("total", text("gradebook.total"), (row) => row.total.percent);
  const ifNothingMore = percentFigure(
    "ifNothingMore",
    text("gradebook.ifNothingMore"),
    (row) => row.total.ifNothingMore.percent,
  );
  const { lateDays: max } = book.scheme;
  const lateDays: Figure = {
    id: "lateDays",
    title: text("gradebook.lateDaysLeft"),
    unit: "points",
    max,
    valueFor: (row) => row.lateDaysLeft,
  };
  const summaries = [...categoryFigures(book), ...(max === 0 ? [] : [lateDays])];
  return {
    total,
    ifNothingMore,
    columns,
    summaries,
    figures: [total, ifNothingMore, ...columns.map(columnFigure), ...summaries],
  };
}
