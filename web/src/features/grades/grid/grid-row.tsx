/** One student in the grid. It's only drawn again if something in it changes, because a row can have 100 cells. */
import { memo, type ReactNode } from "react";
import { text } from "../../../ui/text.ts";
import { cellIn, differsFromRecord, hasState, type Row } from "../book.ts";
import { figureText } from "../distribution.tsx";
import { type CellWords, cellLabel, gradeText, wordsOf } from "../grade-text.ts";
import type { CellChange } from "../use-cells.ts";
import type { Layout } from "./layout.ts";

interface RowProps {
  readonly row: Row;
  readonly at: number;
  readonly layout: Layout;
  /** The place of the current cell, if it's in this row. */
  readonly current: number | null;
  /** Replaces the current cell's text while people type. */
  readonly editor: ReactNode;
  readonly pending: readonly CellChange[];
  readonly measure: (element: HTMLElement | null) => void;
  readonly onTotal: (studentId: string) => void;
}

export const GridRow = memo(({ row, at, layout, current, editor, pending, measure, onTotal }: RowProps) => {
  const { student, total } = row;
  return (
    <tr ref={measure} data-index={at} aria-rowindex={at + 2}>
      <th scope="row" title={student.name}>
        {student.name}
      </th>
      <td className="gradebook-total number">
        <button
          type="button"
          className="gradebook-link"
          tabIndex={current === null ? -1 : 0}
          aria-label={text("calculation.open", { student: student.name, grade: gradeText(total) })}
          onClick={() => onTotal(student.personId)}
        >
          <bdi>{gradeText(total)}</bdi>
        </button>
        <Notes notes={totalNotes(row)} />
      </td>
      <td className="gradebook-total number soft">
        <bdi>{gradeText(total.ifNothingMore)}</bdi>
      </td>
      {layout.columns.map(({ columnId, title }, columnAt) => {
        const cell = cellIn(row, columnId);
        const words = wordsOf(
          cell,
          pending.find(({ column }) => column.columnId === columnId),
        );
        return (
          <td
            key={columnId}
            className="gradebook-cell number"
            data-spot={`${at} ${columnAt}`}
            data-fate={cell?.fate}
            data-waiting={hasState(cell, "to_grade") || hasState(cell, "unreleased") ? "" : undefined}
            tabIndex={current === columnAt ? 0 : -1}
            aria-label={cellLabel(student.name, title, words)}
          >
            {current === columnAt && editor ? editor : <CellText {...words} />}
          </td>
        );
      })}
      {layout.summaries.map((figure) => (
        <td key={figure.id} className="gradebook-total number">
          {figureText(figure, figure.valueFor(row))}
        </td>
      ))}
    </tr>
  );
});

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
      {(points !== "" || notes.length === 0) && <span className="gradebook-points">{points || "–"}</span>}
      <Notes notes={notes} />
    </>
  );
}

function Notes({ notes }: Pick<CellWords, "notes">) {
  return notes.length > 0 && <span className="gradebook-notes">{notes.join(", ")}</span>;
}
