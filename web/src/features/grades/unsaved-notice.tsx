/** Grades that weren't saved. People decide whether to send them again. */
import { Button } from "../../ui/button.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import type { Cell, Row } from "./book.ts";
import { cellLabel, wordsOf } from "./grade-text.ts";
import { type CellSaver, isConflict, placeOf, type Unsaved } from "./use-cells.ts";

/** The most unsaved grades that are listed by name. A pasted column can have hundreds. */
const namedMax = 5;

interface Props {
  readonly unsaved: Unsaved;
  readonly saver: CellSaver;
  readonly rows: readonly Row[];
}

export function UnsavedNotice({ unsaved, saver, rows }: Props) {
  const { cellChanges, error } = unsaved;

  /** The table already shows the other person's value, so people know what they replace. */
  function overwrite() {
    const seen = new Map<string, Cell>(
      rows.flatMap((row) => row.cells.map((cell) => [`${cell.columnId} ${row.student.personId}`, cell])),
    );
    void saver.save(cellChanges.map((each) => ({ ...each, cell: seen.get(placeOf(each)) ?? each.cell })));
  }

  if (isConflict(error))
    return (
      <Notice tone="danger" title={text("grid.conflict")}>
        <p>{error.message}</p>
        <div className="row">
          <Button onPress={() => saver.drop(unsaved)}>{text("grid.keepTheirs")}</Button>
          <Button onPress={overwrite}>{text("grid.setMine")}</Button>
        </div>
      </Notice>
    );
  return (
    <ErrorNotice error={error}>
      <p>{text("grid.failed", { count: cellChanges.length })}</p>
      <ul>
        {cellChanges.slice(0, namedMax).map((each) => (
          <li key={placeOf(each)}>
            {cellLabel(each.student.name, each.column.title, wordsOf(each.cell, each))}
          </li>
        ))}
        {cellChanges.length > namedMax && (
          <li>{text("grid.more", { count: cellChanges.length - namedMax })}</li>
        )}
      </ul>
      <div className="row">
        <Button onPress={() => void saver.save(cellChanges)}>{text("retry")}</Button>
        <Button onPress={() => saver.drop(unsaved)}>{text("draft.discard")}</Button>
      </div>
    </ErrorNotice>
  );
}
