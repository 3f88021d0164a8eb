/** The gradebook on a phone: one student at a time. */

import { useState } from "react";
import { percentText } from "../../shared/numbers.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { text } from "../../ui/text.ts";
import { ColumnFacts } from "./column-facts.tsx";
import type { Book, Column, Row } from "./get-gradebook.tsx";
import { wordsOf } from "./gradebook-grid.tsx";

export function OneStudent({
  book,
  rows,
  onDetails,
}: {
  readonly book: Book;
  readonly rows: readonly Row[];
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
          <h3>{row.student.name}</h3>
          <p className="soft number">
            {row.total.percent === null ? "–" : percentText(row.total.percent)} {row.total.letter}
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
        {book.columns.map((column) => {
          const cell = row.cells.find(({ columnId }) => columnId === column.columnId);
          const words = wordsOf(cell, undefined);
          return (
            <li key={column.columnId}>
              <div className="grow">
                <p className="item-title">{column.title}</p>
                <ColumnFacts book={book} column={column} />
              </div>
              <Button
                aria-label={text("gradebook.cellLabel", {
                  student: row.student.name,
                  column: column.title,
                  grade: words === "" ? text("gradebook.noGrade") : words,
                })}
                onPress={() => onDetails(row, column)}
              >
                {words === "" ? "–" : words}
              </Button>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
