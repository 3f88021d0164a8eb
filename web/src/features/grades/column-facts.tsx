/** What the gradebook says below a column's title: its points, and where it counts. */
import { pointsText } from "../../shared/numbers.ts";
import { Badge } from "../../ui/elements.tsx";
import { inOneLine } from "../../ui/list-text.ts";
import { text } from "../../ui/text.ts";
import type { Book, Column } from "./book.ts";
import { replacesText } from "./grade-text.ts";

interface ColumnFactsProps {
  readonly book: Book;
  readonly column: Column;
  /** Leaves out the category, because the heading above the column (the band) already names it. */
  readonly isUnderBand?: boolean;
}

export function ColumnFacts({ book, column, isUnderBand = false }: ColumnFactsProps) {
  const { pointsMax, posted, counts, hidesNames } = column;
  const category = book.scheme.categories.find(({ categoryId }) => categoryId === column.categoryId);
  const isCounted = counts && (book.scheme.method !== "weighted" || (category?.weight ?? 0) > 0);
  const facts = inOneLine(
    pointsMax === 0 ? text("gradebook.extra") : text("gradebook.outOf", { points: pointsText(pointsMax) }),
    !isUnderBand && (category?.title ?? ""),
    replacesText(column, book.columns),
    column.curve !== null && text("gradebook.curved"),
    !posted && text("gradebook.notPosted"),
    isCounted && isExtraAlone(book, column) && text("gradebook.extraAlone"),
    hidesNames && text("gradebook.hidesNames"),
  );
  return (
    <>
      <span className="faint" title={facts}>
        {facts}
      </span>{" "}
      {!isCounted && <Badge tone="warm">{text("gradebook.fate.left_out")}</Badge>}
    </>
  );
}

/** With weights, extra credit only adds to other grades of its category. */
function isExtraAlone({ scheme, columns }: Book, { pointsMax, categoryId }: Column): boolean {
  const others = columns.filter((each) => each.categoryId === categoryId && each.counts);
  return scheme.method === "weighted" && pointsMax === 0 && others.every((each) => each.pointsMax === 0);
}
