/** The gradebook on a phone: one student at a time. */

import { useState } from "react";
import { Button as AriaButton } from "react-aria-components/Button";
import { Button, IconButton } from "../../ui/button.tsx";
import { Menu, type MenuAction } from "../../ui/menu.tsx";
import { text } from "../../ui/text.ts";
import { type Book, type Column, cellIn, type Row } from "./book.ts";
import { ColumnFacts } from "./column-facts.tsx";
import { columnFigure, type Figure } from "./figures.ts";
import { cellLabel, gradeText, wordsOf } from "./grade-text.ts";
import { totalNotes } from "./grid/grid-row.tsx";

export function OneStudent({
  book,
  columns,
  rows,
  onDetails,
  onStudent,
  actionsOf,
}: {
  readonly book: Book;
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
  readonly onStudent: (studentId: string) => void;
  readonly actionsOf: (figure: Figure) => readonly MenuAction[];
  readonly onDetails: (row: Row, column: Column) => void;
}) {
  const idAt = (at: number) => rows[at]?.student.personId;
  // By id, because students can join or leave at any time.
  const [wantedId, setWantedId] = useState(idAt(0));
  const at = Math.max(
    0,
    rows.findIndex(({ student }) => student.personId === wantedId),
  );
  const row = rows[at];
  if (row === undefined) return null;
  return (
    <section className="card stack" aria-label={row.student.name}>
      <div className="row row-apart">
        <IconButton
          icon="back"
          label={text("grid.previous")}
          isDisabled={at === 0}
          onPress={() => setWantedId(idAt(at - 1))}
        />
        <div className="one-student">
          <h3>
            <button
              type="button"
              className="gradebook-link"
              aria-haspopup="dialog"
              onClick={() => onStudent(row.student.personId)}
            >
              {row.student.name}
            </button>
          </h3>
          <Button
            look="link"
            aria-label={text("calculation.open", { student: row.student.name, grade: gradeText(row.total) })}
            onPress={() => onStudent(row.student.personId)}
          >
            <bdi>{gradeText(row.total)}</bdi>
          </Button>
          <p className="faint">
            {[
              `${text("gradebook.ifNothingMore")}: ${gradeText(row.total.ifNothingMore)}`,
              ...totalNotes(row),
            ].join(" · ")}
          </p>
        </div>
        <IconButton
          icon="next"
          label={text("grid.next")}
          isDisabled={at === rows.length - 1}
          onPress={() => setWantedId(idAt(at + 1))}
        />
      </div>
      <ul className="list">
        {columns.map((column) => {
          const words = wordsOf(cellIn(row, column.columnId));
          return (
            <li key={column.columnId}>
              <div className="grow">
                <p>
                  <Menu
                    label={column.title}
                    actions={actionsOf(columnFigure(column))}
                    trigger={<AriaButton className="gradebook-link item-title">{column.title}</AriaButton>}
                  />
                </p>
                <ColumnFacts book={book} column={column} />
                {words.notes.length > 0 && <p className="gradebook-notes">{words.notes.join(", ")}</p>}
              </div>
              <Button
                aria-label={cellLabel(row.student.name, column.title, words)}
                onPress={() => onDetails(row, column)}
              >
                {words.points || "–"}
              </Button>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
