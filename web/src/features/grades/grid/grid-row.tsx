/** One student in the grid. It's only drawn again if something in it changes, because a row can have 100 cells. */
import { Fragment, memo, type ReactNode } from "react";
import { text } from "../../../ui/text.ts";
import { cellIn, differsFromRecord, hasState, type Row } from "../book.ts";
import { type CellWords, cellLabel, figureText, gradeText, wordsOf } from "../grade-text.ts";
import type { CellChange } from "../use-cells.ts";
import type { Layout } from "./layout.ts";

/** The figures before the first column of grades. */
const totals = 1;

interface RowProps {
  readonly row: Row;
  readonly at: number;
  readonly layout: Layout;
  /** The first and the last of `layout.figures` in view. */
  readonly from: number;
  readonly to: number;
  /** The place of the current cell, if it's in this row. */
  readonly current: number | null;
  /** Replaces the current cell's text while people type. */
  readonly editor: ReactNode;
  readonly pending: readonly CellChange[];
  readonly measure: (element: HTMLElement | null) => void;
  readonly onStudent: (studentId: string) => void;
}

export const GridRow = memo(
  ({ row, at, layout, from, to, current, editor, pending, measure, onStudent }: RowProps) => {
    const { student, total } = row;
    const drawn = [...layout.columns.entries()].filter(
      ([place]) => (place + totals >= from && place + totals <= to) || place === current,
    );
    /** Takes the room of the columns that are left out before the nth that is drawn. */
    const gap = (nth: number) => {
      const count = (drawn[nth]?.[0] ?? layout.columns.length) - (drawn[nth - 1]?.[0] ?? -1) - 1;
      return count > 0 && <td colSpan={count} inert />;
    };
    return (
      <tr ref={measure} data-index={at} aria-rowindex={layout.headRows + at + 1}>
        <th scope="row" title={student.name}>
          <button
            type="button"
            className="gradebook-link"
            tabIndex={current === null ? -1 : 0}
            aria-haspopup="dialog"
            onClick={() => onStudent(student.personId)}
          >
            {student.name}
          </button>
        </th>
        <td className="gradebook-total number" title={totalNotes(row).join(", ") || undefined}>
          <button
            type="button"
            className="gradebook-link"
            tabIndex={current === null ? -1 : 0}
            aria-label={text("calculation.open", { student: student.name, grade: gradeText(total) })}
            onClick={() => onStudent(student.personId)}
          >
            <bdi>{gradeText(total)}</bdi>
          </button>
          <Notes notes={totalNotes(row)} />
        </td>
        {drawn.map(([columnAt, { columnId, title }], nth) => {
          const cell = cellIn(row, columnId);
          const words = wordsOf(
            cell,
            pending.find(({ column }) => column.columnId === columnId),
          );
          return (
            <Fragment key={columnId}>
              {gap(nth)}
              <td
                className="gradebook-cell number"
                aria-colindex={columnAt + totals + 2}
                data-spot={`${at} ${columnAt}`}
                data-fate={cell?.fate}
                data-waiting={hasState(cell, "to_grade") || hasState(cell, "unreleased") ? "" : undefined}
                tabIndex={current === columnAt ? 0 : -1}
                aria-label={cellLabel(student.name, title, words)}
                title={words.notes.length > 1 ? words.notes.join(", ") : undefined}
              >
                {current === columnAt && editor ? editor : <CellText {...words} />}{" "}
              </td>
            </Fragment>
          );
        })}
        {gap(drawn.length)}
        {layout.summaries.map((figure) => (
          <td key={figure.id} className="gradebook-total number">
            <bdi>
              {figure.id === "ifNothingMore"
                ? gradeText(total.ifNothingMore)
                : figureText(figure, figure.valueFor(row))}
            </bdi>
          </td>
        ))}
      </tr>
    );
  },
);

/** Whether a total was overridden, or has changed since it was finalized. */
export function totalNotes(row: Row): string[] {
  return [
    ...(row.total.calculated === null ? [] : [text("gradebook.state.overridden")]),
    ...(row.finalized !== null && differsFromRecord(row)
      ? [text("gradebook.finalizedAs", { grade: gradeText(row.finalized) })]
      : []),
  ];
}

function CellText({ points, notes }: CellWords) {
  return (
    <>
      {(points !== "" || notes.length === 0) && <span className="gradebook-points">{points || "–"}</span>}{" "}
      <Notes notes={notes} />
    </>
  );
}

/** There is room for one note. The cell's dialog, label and tooltip have all of them. */
function Notes({ notes: [first, second] }: Pick<CellWords, "notes">) {
  return (
    first !== undefined && (
      <span className="gradebook-notes" data-more={second && ""}>
        {first}
      </span>
    )
  );
}
