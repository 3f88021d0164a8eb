/**
 * The gradebook as a grid for the keyboard: arrows move, typing replaces, Enter saves and moves down, Escape cancels.
 * People can paste a column from a spreadsheet. Only one cell can have the focus at a time, and screen readers hear
 * whose grade it is.
 */

import { type ClipboardEvent, type KeyboardEvent, useEffect, useRef } from "react";
import { Button as AriaButton } from "react-aria-components/Button";
import { percentText, pointsText } from "../../shared/numbers.ts";
import { keyInReadingOrder } from "../../ui/reading-order.ts";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { beginsTyping, moveBy, readPasted, type Spot } from "./cell-text.ts";
import { ColumnFacts } from "./column-facts.tsx";
import type { Book, Column, Row } from "./get-gradebook.tsx";
import { changeFor, readPaste, skippedText, type Table } from "./paste.ts";
import type { CellChange, CellSaver } from "./use-cells.ts";
import { cellIdAt, spotOf, useSpot } from "./use-spot.ts";

/** Tells screen readers that the arrow keys move between cells. The rows and cells need no role of their own. */
const asGrid = { role: "grid" } as const;

export interface GridProps {
  readonly book: Book;
  readonly rows: readonly Row[];
  /** Loads at least this many rows, if there are. */
  readonly loadRows: (count: number) => Promise<readonly Row[]>;
  readonly saver: CellSaver;
  /** Opens a column to edit it. Absent in an archived course, where the grid is read-only. */
  readonly onColumn?: (column: Column) => void;
  readonly onDetails: (row: Row, column: Column) => void;
}

export function GradebookGrid({ book, rows, loadRows, saver, onColumn, onDetails }: GridProps) {
  const shown: Table = { columns: book.columns, rows };
  const { spot, cellId, edit, moveTo, beginEdit, retype } = useSpot(shown);
  const typed = edit?.typed ?? null;
  const table = useRef<HTMLTableElement>(null);
  const moved = useRef(false);
  /** False after a key has saved the edit, so that leaving the field doesn't save it again. */
  const isUnsaved = useRef(false);
  const size = { rows: rows.length, columns: book.columns.length };

  useEffect(() => {
    // Only move the focus after a key or a click, not when more rows load.
    if (!moved.current || typed !== null) return;
    moved.current = false;
    table.current?.querySelector<HTMLElement>(`[data-spot="${spot.row} ${spot.column}"]`)?.focus();
  });

  function type(at: Spot, value: string) {
    if (onColumn === undefined) return;
    isUnsaved.current = true;
    beginEdit(at, value);
  }

  function go(to: Spot) {
    moved.current = true;
    isUnsaved.current = false;
    moveTo(to);
  }

  function save(seen: Table, at: Spot, value: string): boolean {
    if (onColumn === undefined) return false;
    const cellChange = changeFor(seen, at, value);
    if (typeof cellChange === "string") {
      toast(text(`grid.problem.${cellChange}`));
      return false;
    }
    if (cellChange !== null) void saver.save([cellChange]);
    return true;
  }

  function saveEdit(): boolean {
    const at = edit && spotOf(edit.seen, cellId);
    return edit !== null && at !== null && save(saver.withOwnChanges(edit.seen), at, edit.typed);
  }

  function onKey(event: KeyboardEvent, at: Spot) {
    if (event.metaKey || event.altKey || (event.ctrlKey && !["Home", "End"].includes(event.key))) return;
    const to = moveBy(keyInReadingOrder(event.key), at, size, event.ctrlKey);
    if (to !== null) go(to);
    else if (event.key === "Enter" || event.key === "F2") type(at, valueAt(at));
    else if (event.key === "Delete" || event.key === "Backspace") save(shown, at, "");
    else if (event.key === " ") details(at);
    else if (beginsTyping(event.key)) type(at, event.key);
    else return;
    event.preventDefault();
  }

  function onInputKey(event: KeyboardEvent, at: Spot) {
    event.stopPropagation();
    const next: Readonly<Record<string, string>> = {
      Enter: event.shiftKey ? "ArrowUp" : "ArrowDown",
      Tab: event.shiftKey ? "ArrowLeft" : "ArrowRight",
      ArrowUp: "ArrowUp",
      ArrowDown: "ArrowDown",
    };
    const key = next[event.key];
    if (event.key === "Escape") go(at);
    else if (key === undefined || !saveEdit()) return;
    else go(moveBy(key, at, size) ?? at);
    event.preventDefault();
  }

  async function onPaste(event: ClipboardEvent, at: Spot) {
    if (typed !== null || onColumn === undefined) return;
    event.preventDefault();
    const lines = readPasted(event.clipboardData.getData("text/plain"));
    const reached = await loadRows(at.row + lines.length).catch(() => null);
    const loaded = { ...shown, rows: reached ?? [] };
    const from = spotOf(loaded, cellIdAt(shown, at));
    if (from === null) return toast(text("grid.notPasted"), undefined, { stays: true });
    const { cellChanges, skipped } = readPaste(loaded, from, lines);
    const left = skippedText(skipped, text);
    if (cellChanges.length > 0) void saver.save(cellChanges, left);
    else toast(left === "" ? text("grid.same") : left, undefined, { stays: left !== "" });
  }

  function valueAt({ row, column }: Spot): string {
    const head = book.columns[column];
    const cell = rows[row]?.cells.find(({ columnId }) => columnId === head?.columnId);
    if (cell === undefined || head === undefined) return "";
    if (cell.isExcused) return "EX";
    return cell.points === null ? "" : String(cell.points);
  }

  function details({ row, column }: Spot) {
    const [line, head] = [rows[row], book.columns[column]];
    if (line !== undefined && head !== undefined) onDetails(line, head);
  }

  return (
    <div className="gradebook-frame">
      <table className="gradebook" {...asGrid} aria-label={text("gradebook.grades")} ref={table}>
        <thead>
          <tr>
            <th scope="col">{text("gradebook.student")}</th>
            <th scope="col" className="gradebook-total">
              {text("gradebook.total")}
            </th>
            {book.columns.map((each) => (
              <th key={each.columnId} scope="col">
                <ColumnHead book={book} column={each} {...(onColumn && { onPress: () => onColumn(each) })} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, rowAt) => (
            <tr key={row.student.personId}>
              <th scope="row">{row.student.name}</th>
              <td className="gradebook-total number">
                {row.total.percent === null ? "–" : percentText(row.total.percent)}
                {row.total.letter !== null && <strong> {row.total.letter}</strong>}
              </td>
              {book.columns.map((column, columnAt) => {
                const at = { row: rowAt, column: columnAt };
                const isHere = spot.row === rowAt && spot.column === columnAt;
                const cell = row.cells.find(({ columnId }) => columnId === column.columnId);
                const words = wordsOf(cell, saver.pendingOf(column.columnId, row.student.personId));
                return (
                  <td
                    key={column.columnId}
                    className="gradebook-cell number"
                    data-spot={`${rowAt} ${columnAt}`}
                    data-fate={cell?.fate}
                    tabIndex={isHere ? 0 : -1}
                    aria-label={text("gradebook.cellLabel", {
                      student: row.student.name,
                      column: column.title,
                      grade: words === "" ? text("gradebook.noGrade") : words,
                    })}
                    onKeyDown={(event) => onKey(event, at)}
                    onPaste={(event) => void onPaste(event, at)}
                    onClick={() => !(isHere && typed !== null) && go(at)}
                    onDoubleClick={() => !(isHere && typed !== null) && type(at, valueAt(at))}
                  >
                    {isHere && typed !== null ? (
                      <input
                        className="gradebook-input"
                        aria-label={text("grid.input", { student: row.student.name, column: column.title })}
                        value={typed}
                        inputMode="decimal"
                        ref={(input) => input?.focus()}
                        onChange={(event) => retype(event.target.value)}
                        onKeyDown={(event) => onInputKey(event, at)}
                        onBlur={() => {
                          // Clicking elsewhere saves the value.
                          if (!isUnsaved.current || !saveEdit()) return;
                          isUnsaved.current = false;
                          moveTo(at);
                        }}
                      />
                    ) : (
                      <>
                        {words === "" ? "–" : words}
                        {cell?.isOverride === true && <span aria-hidden="true">*</span>}
                      </>
                    )}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** The text of a cell. Values appear before they're saved. */
export function wordsOf(cell: Row["cells"][number] | undefined, pending: CellChange | undefined): string {
  if (pending !== undefined)
    return [
      pending.points === null ? "" : pointsText(pending.points),
      pending.excused ? text("gradebook.excused") : "",
    ]
      .filter((word) => word !== "")
      .join(", ");
  if (cell === undefined) return "";
  return [
    cell.points === null ? "" : pointsText(cell.points),
    cell.isUnassigned ? text("gradebook.unassigned") : "",
    cell.isExcused ? text("gradebook.excused") : "",
    cell.points === null && cell.isMissing && !cell.isExcused ? text("gradebook.missing") : "",
  ]
    .filter((word) => word !== "")
    .join(", ");
}

function ColumnHead({
  book,
  column,
  onPress,
}: {
  readonly book: Book;
  readonly column: Column;
  readonly onPress?: () => void;
}) {
  const words = (
    <>
      <span>{column.title}</span>
      <ColumnFacts book={book} column={column} />
    </>
  );
  if (onPress === undefined) return <span className="gradebook-head">{words}</span>;
  return (
    <AriaButton className="gradebook-head" onPress={onPress}>
      <span className="visually-hidden">{text("gradebook.changeColumn")}</span>
      {words}
    </AriaButton>
  );
}
