/** The first and the last lines of the grid: titles with their menus, and the mean and median of the students shown. */
import { memo } from "react";
import { Button as AriaButton } from "react-aria-components/Button";
import { averagesOf } from "../../../../../src/shared/grade-totals/statistics.ts";
import { percentText } from "../../../shared/numbers.ts";
import { Icon } from "../../../ui/icon.tsx";
import { inOneLine } from "../../../ui/list-text.ts";
import { Menu, type MenuAction } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import type { Book, Column, Row } from "../book.ts";
import { ColumnFacts } from "../column-facts.tsx";
import { type Figure, type Sorting, valuesOf } from "../figures.ts";
import { figureText } from "../grade-text.ts";
import type { Layout } from "./layout.ts";

interface HeadProps {
  readonly book: Book;
  readonly layout: Layout;
  readonly sorting: Sorting;
  /** Tab only stops at the menu of this column. */
  readonly currentColumnId: string | undefined;
  /** Null for the students' names. */
  readonly actionsOf: (figure: Figure | null) => readonly MenuAction[];
  readonly measure: (element: HTMLElement | null) => void;
}

export const GridHead = memo(({ book, layout, sorting, currentColumnId, actionsOf, measure }: HeadProps) => (
  <thead>
    {layout.bands.length > 0 && (
      <tr className="gradebook-bands" aria-rowindex={1}>
        <td />
        <td />
        {layout.bands.map(({ id, title, span }) => (
          <th key={id} scope="col" colSpan={span} title={title}>
            <div>
              <span>{title}</span>
            </div>
          </th>
        ))}
      </tr>
    )}
    <tr aria-rowindex={layout.headRows}>
      {[null, ...layout.figures].map((figure, at) => {
        const column = layout.columns.find(({ columnId }) => columnId === figure?.id);
        const category = book.scheme.categories.find(({ categoryId }) => categoryId === figure?.id);
        return (
          <Head
            key={figure?.id ?? "student"}
            book={book}
            figure={figure}
            direction={
              sorting.figure?.id !== figure?.id
                ? undefined
                : sorting.isDescending
                  ? "descending"
                  : "ascending"
            }
            isTabStop={column === undefined || column.columnId === currentColumnId}
            actionsOf={actionsOf}
            {...{ at, column, category, measure }}
          />
        );
      })}
    </tr>
  </thead>
));

interface OneHeadProps extends Pick<HeadProps, "book" | "actionsOf" | "measure"> {
  readonly at: number;
  readonly figure: Figure | null;
  readonly column: Column | undefined;
  readonly category: Book["scheme"]["categories"][number] | undefined;
  readonly direction: "ascending" | "descending" | undefined;
  readonly isTabStop: boolean;
}

const Head = memo(
  ({ book, figure, column, category, direction, isTabStop, actionsOf, at, measure }: OneHeadProps) => {
    const title = figure?.title ?? text("gradebook.student");
    const weight =
      book.scheme.method === "weighted" &&
      text("myGrades.weight", { percent: percentText(category?.weight ?? 0) });
    const trigger = (
      <AriaButton className="gradebook-head" excludeFromTabOrder={!isTabStop}>
        <span className="gradebook-title" title={title}>
          {direction !== undefined && <Icon name={direction === "ascending" ? "up" : "down"} />}
          {title}
        </span>
        {column && <ColumnFacts book={book} column={column} isUnderBand />}
        {category && <span className="faint">{inOneLine(text("gradebook.subtotal"), weight)}</span>}
        {column && (
          <span className="gradebook-dots">
            <Icon name="more" />
          </span>
        )}
      </AriaButton>
    );
    return (
      <th
        ref={measure}
        data-index={at}
        data-current={column && isTabStop ? "" : undefined}
        scope="col"
        aria-sort={direction}
        className={figure !== null && column === undefined ? "gradebook-total" : undefined}
      >
        <Menu label={title} actions={actionsOf(figure)} trigger={trigger} />
      </th>
    );
  },
);

interface FootProps {
  readonly layout: Layout;
  readonly rows: readonly Row[];
  /** There are no averages while more students are loading. */
  readonly isWhole: boolean;
  /** The first and the last of `layout.figures` in view. Averaging all of them would slow typing down. */
  readonly from: number;
  readonly to: number;
}

export const GridFoot = memo(({ layout, rows, isWhole, from, to }: FootProps) => {
  const averages = layout.figures.map((figure, at) =>
    !isWhole || at < from || at > to ? null : averagesOf(valuesOf(figure, rows)),
  );
  return (
    <tfoot>
      {(["mean", "median"] as const).map((average, line) => (
        <tr key={average} aria-rowindex={layout.headRows + rows.length + 1 + line}>
          <th scope="row">{text(`gradeStats.${average}`)}</th>
          {layout.figures.map((figure, at) => (
            <td key={figure.id} className="number">
              {isWhole ? figureText(figure, averages[at]?.[average]) : "…"}
            </td>
          ))}
        </tr>
      ))}
    </tfoot>
  );
});
