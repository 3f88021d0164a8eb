/** What a change would do to the class's grades, by the same calculation as the server's. */
import { calculator, type Terms } from "../../../../../src/slices/grades/totals/calculation.ts";
import { text } from "../../../ui/text.ts";
import type { Book, Row } from "../book.ts";
import { Histogram, LetterCounts } from "../distribution.tsx";
import { percentFigure, valuesOf } from "../figures.ts";

/** The rows under other terms. An overridden grade stays as it is. */
export function recalculated(rows: readonly Row[], terms: Terms): Row[] {
  const calculate = calculator(terms);
  return rows.map((row) => {
    const next = calculate(row.cells);
    return { ...row, cells: next.cells, total: row.total.calculated === null ? next.total : row.total };
  });
}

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
