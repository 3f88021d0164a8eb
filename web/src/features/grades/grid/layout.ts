/** What the grid shows from left to right, after the students' names. */
import { percentText } from "../../../shared/numbers.ts";
import { inOneLine } from "../../../ui/list-text.ts";
import { text } from "../../../ui/text.ts";
import type { Book, Column } from "../book.ts";
import { categoryFigures, columnFigure, type Figure, percentFigure } from "../figures.ts";

/** A heading above several figures. */
interface Band {
  readonly id: string;
  readonly title: string;
  readonly span: number;
}

export interface Layout {
  /** By category, in the order of the grading scheme, and then by due date. */
  readonly columns: readonly Column[];
  /** Subtotals, the total if nothing more is submitted, and late days. */
  readonly summaries: readonly Figure[];
  /** The total, and then all of the above. */
  readonly figures: readonly Figure[];
  /** Above the columns and summaries. A course without categories has none. */
  readonly bands: readonly Band[];
  /** The number of rows above the first student. */
  readonly headRows: number;
}

export function layoutOf(book: Book, shown: readonly Column[]): Layout {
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
  const summaries = [...categoryFigures(book), ifNothingMore, ...(max === 0 ? [] : [lateDays])];
  const groups = byCategory(book, shown);
  const columns = groups.flatMap((group) => group.columns);
  const hasBands = book.scheme.categories.length > 0;
  return {
    columns,
    summaries,
    figures: [total, ...columns.map(columnFigure), ...summaries],
    bands: hasBands
      ? [...groups, { id: "summaries", title: text("grid.totals"), span: summaries.length }]
      : [],
    headRows: hasBands ? 2 : 1,
  };
}

function byCategory({ scheme }: Book, shown: readonly Column[]) {
  const dueAtOf = ({ dueAt }: Column) => dueAt ?? Number.MAX_SAFE_INTEGER;
  const byDate = shown.toSorted((one, other) => dueAtOf(one) - dueAtOf(other));
  const grouped = Map.groupBy(byDate, (column) =>
    scheme.categories.find(({ categoryId }) => categoryId === column.categoryId),
  );
  return [...scheme.categories, undefined].flatMap((category) => {
    const columns = grouped.get(category);
    if (columns === undefined) return [];
    const title = inOneLine(
      category?.title ?? text("myGrades.other"),
      scheme.method === "weighted" && percentText(category?.weight ?? 0),
    );
    return { id: category?.categoryId ?? "other", title, span: columns.length, columns };
  });
}
