/** How grades are spread, as bars with their numbers. It's a table, so that screen readers get the same. */

import { averagesOf, binsOf } from "../../../../src/shared/grade-totals/statistics.ts";
import { text } from "../../ui/text.ts";
import type { Book, CourseGrade } from "./book.ts";
import type { Figure } from "./figures.ts";
import { figureText } from "./grade-text.ts";
import "./settings-messages.ts";

interface Bars {
  readonly caption: string;
  /** One title for each count in a line, such as "Now" and "After". */
  readonly series: readonly string[];
  readonly lines: readonly { readonly label: string; readonly counts: readonly number[] }[];
  readonly footer?: readonly { readonly label: string; readonly values: readonly string[] }[];
}

function BarTable({ caption, series, lines, footer = [] }: Bars) {
  const most = Math.max(1, ...lines.flatMap(({ counts }) => counts));
  return (
    <table className="distribution number">
      <thead>
        <tr>
          <th scope="col">{caption}</th>
          {series.map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {lines.map(({ label, counts }) => (
          <tr key={label}>
            <th scope="row">
              <bdi>{label}</bdi>
            </th>
            {series.map((title, at) => (
              <td key={title}>
                <span
                  className="distribution-bar"
                  style={{ inlineSize: `${(75 * (counts[at] ?? 0)) / most}%` }}
                />
                {counts[at]}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
      <tfoot>
        {footer.map(({ label, values }) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            {series.map((title, at) => (
              <td key={title}>{values[at]}</td>
            ))}
          </tr>
        ))}
      </tfoot>
    </table>
  );
}

const seriesTitles = (count: number) =>
  count === 1 ? [text("gradeStats.students")] : [text("gradeStats.now"), text("gradeStats.after")];

/** A histogram with the mean and median. With two lists of sorted values, it compares before and after. */
export function Histogram({
  figure,
  series,
}: {
  readonly figure: Figure;
  readonly series: readonly (readonly number[])[];
}) {
  const max = figure.max || Math.max(1, ...series.flat());
  const bins = series.map((values) => binsOf(values, max));
  const averages = series.map(averagesOf);
  return (
    <BarTable
      caption={text("gradeStats.from")}
      series={seriesTitles(series.length)}
      lines={(bins[0] ?? [])
        .map(({ from }, at) => ({
          label: figureText(figure, from),
          counts: bins.map((each) => each[at]?.count ?? 0),
        }))
        .toReversed()}
      footer={(["mean", "median"] as const).map((average) => ({
        label: text(`gradeStats.${average}`),
        values: averages.map((each) => figureText(figure, each?.[average])),
      }))}
    />
  );
}

/** How many students get each letter, the best first. With two lists of grades, it compares before and after. */
export function LetterCounts({
  letters,
  series,
}: {
  readonly letters: Book["scheme"]["letters"];
  readonly series: readonly (readonly CourseGrade[])[];
}) {
  const known = letters.toSorted((one, other) => other.from - one.from).map(({ letter }) => letter);
  const labels = new Set([...known, ...series.flat().map(({ letter }) => letter)]);
  return (
    <BarTable
      caption={text("scheme.letter")}
      series={seriesTitles(series.length)}
      lines={[...labels].map((label) => ({
        label: label ?? text("gradebook.noGrade"),
        counts: series.map((grades) => grades.filter(({ letter }) => letter === label).length),
      }))}
    />
  );
}
