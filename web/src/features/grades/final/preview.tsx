/** The grades of a class, before and after a change. */
import { text } from "../../../ui/text.ts";
import type { Book, Row } from "../book.ts";
import { Histogram, LetterCounts } from "../distribution.tsx";
import { percentFigure, valuesOf } from "../figures.ts";
import "../settings-messages.ts";

/** The letters of a class, or its percentages in a course without letters. With two lists of rows, before and after. */
export function CourseGrades({
  letters,
  series,
}: {
  readonly letters: Book["scheme"]["letters"];
  readonly series: readonly (readonly Row[])[];
}) {
  const total = percentFigure("total", text("gradebook.total"), (row) => row.total.percent);
  if (letters.length === 0)
    return <Histogram figure={total} series={series.map((rows) => valuesOf(total, rows))} />;
  const [before = [], after] = series;
  const changed = after?.filter((row, at) => row.total.letter !== before[at]?.total.letter).length;
  return (
    <>
      <LetterCounts letters={letters} series={series.map((rows) => rows.map((row) => row.total))} />
      {changed !== undefined && <p role="status">{text("final.lettersChange", { count: changed })}</p>}
    </>
  );
}
