/**
 * The gradebook as a grid for the keyboard: arrows move, typing replaces, Enter saves and moves down, Escape cancels.
 * People can paste a column from a spreadsheet. Only one cell can have the focus at a time, and screen readers hear
 * whose grade it is. Only the cells in view are drawn.
 */

import { defaultRangeExtractor, useVirtualizer } from "@tanstack/react-virtual";
import {
  type ClipboardEvent,
  Fragment,
  type KeyboardEvent,
  type SyntheticEvent,
  useEffect,
  useRef,
} from "react";
import type { MenuAction } from "../../../ui/menu.tsx";
import { keyInReadingOrder } from "../../../ui/reading-order.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { type Book, type Column, cellIn, type Row } from "../book.ts";
import { beginsTyping, moveBy, readPasted, type Spot } from "../cell-text.ts";
import type { Figure, Sorting } from "../figures.ts";
import { changeFor, readPaste, skippedText, type Table } from "../paste.ts";
import type { CellChange, CellSaver } from "../use-cells.ts";
import { GridFoot, GridHead } from "./grid-head.tsx";
import { GridRow } from "./grid-row.tsx";
import type { Layout } from "./layout.ts";
import { spotOf, useSpot } from "./use-spot.ts";
import "./grid.css";

/** Tells screen readers that the arrow keys move between cells. The rows and cells need no role of their own. */
const asGrid = { role: "grid" } as const;

/** In pixels, until a row or column has been measured. */
const rowHeight = 45;
const columnWidth = 80;
/** A table of up to this size is drawn whole, so that the browser can search and print it. */
const drawnWhole = { rows: 60, columns: 20 };
const nothingPending: readonly CellChange[] = [];

export interface GridProps {
  readonly book: Book;
  readonly layout: Layout;
  readonly rows: readonly Row[];
  readonly sorting: Sorting;
  /** False while more students are loading. */
  readonly isWhole: boolean;
  readonly isReadOnly: boolean;
  readonly saver: CellSaver;
  /** The menu of a title. Null is for the students' names. */
  readonly actionsOf: (figure: Figure | null) => readonly MenuAction[];
  readonly onDetails: (row: Row, column: Column) => void;
  readonly onStudent: (studentId: string) => void;
}

export function GradebookGrid(props: GridProps) {
  const { book, layout, rows, sorting, isWhole, isReadOnly, saver, actionsOf, onDetails, onStudent } = props;
  const { columns } = layout;
  const shown: Table = { columns, rows };
  const { spot, cellId, edit, moveTo, beginEdit, retype } = useSpot(shown);
  const typed = edit?.typed ?? null;
  const frame = useRef<HTMLDivElement>(null);
  const virtualizer = useVirtualizer({
    count: rows.length,
    getScrollElement: () => frame.current,
    estimateSize: () => rowHeight,
    overscan: isWhole && rows.length <= drawnWhole.rows ? rows.length : 4,
    // The current row stays when it's scrolled away, so that it keeps the focus and what is typed.
    rangeExtractor: (range) =>
      [...new Set([...defaultRangeExtractor(range), spot.row])].sort((one, other) => one - other),
  });
  // The header cells are always drawn and set the column widths. Column 0 has the names, and the others are `layout.figures`.
  const across = useVirtualizer({
    horizontal: true,
    isRtl: document.documentElement.dir === "rtl",
    count: 1 + layout.figures.length,
    getScrollElement: () => frame.current,
    estimateSize: () => columnWidth,
    overscan: columns.length <= drawnWhole.columns ? 1 + layout.figures.length : 2,
  });
  const inView = across.getVirtualItems().map(({ index }) => index - 1);
  const [from = 0, to = 0] = [inView[0], inView.at(-1)];
  const moved = useRef(false);
  /** False after a key has saved the edit, so that leaving the field doesn't save it again. */
  const isUnsaved = useRef(false);
  const size = { rows: rows.length, columns: columns.length };

  useEffect(() => {
    // Only move the focus after a key or a click, not when more rows load.
    if (!moved.current || typed !== null) return;
    moved.current = false;
    focusCell();
  });

  const focus = (selector: string) => frame.current?.querySelector<HTMLElement>(selector)?.focus();
  const focusCell = () => focus(`[data-spot="${spot.row} ${spot.column}"]`);

  function type(at: Spot, value: string) {
    if (isReadOnly) return;
    isUnsaved.current = true;
    beginEdit(at, value);
  }

  function go(to: Spot) {
    moved.current = true;
    isUnsaved.current = false;
    moveTo(to);
  }

  function save(seen: Table, at: Spot, value: string): boolean {
    if (isReadOnly) return false;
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
    const key = keyInReadingOrder(event.key);
    const to = moveBy(key, at, size, event.ctrlKey);
    if (key === "ArrowLeft" && at.column === 0) focus(`tr[data-index="${at.row}"] .gradebook-link`);
    else if (key === "ArrowUp" && at.row === 0) focus("th[data-current] button");
    else if (to !== null) go(to);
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

  function onPaste(event: ClipboardEvent, at: Spot) {
    if (typed !== null || isReadOnly) return;
    event.preventDefault();
    if (!isWhole) return toast(text("grid.notPasted"), undefined, { stays: true });
    const { cellChanges, skipped } = readPaste(
      shown,
      at,
      readPasted(event.clipboardData.getData("text/plain")),
    );
    const left = skippedText(skipped, text);
    if (cellChanges.length > 0) void saver.save(cellChanges, left);
    else toast(left === "" ? text("grid.same") : left, undefined, { stays: left !== "" });
  }

  function valueAt({ row, column }: Spot): string {
    const [line, head] = [rows[row], columns[column]];
    const cell = line && head && cellIn(line, head.columnId);
    if (cell === undefined) return "";
    if (cell.isExcused) return "EX";
    return cell.points === null ? "" : String(cell.points);
  }

  function details({ row, column }: Spot) {
    const [line, head] = [rows[row], columns[column]];
    if (line !== undefined && head !== undefined) onDetails(line, head);
  }

  /** Calls `handle` for an event in a grade's cell. The body listens for all of them, so that rows need no handlers. */
  const inCell =
    <Event extends SyntheticEvent>(handle: (event: Event, at: Spot) => void) =>
    (event: Event) => {
      const target = event.target instanceof HTMLInputElement ? null : (event.target as HTMLElement);
      const [row, column] =
        target?.closest<HTMLElement>("[data-spot]")?.dataset.spot?.split(" ").map(Number) ?? [];
      if (row !== undefined && column !== undefined) handle(event, { row, column });
    };
  const isEditing = (at: Spot) => typed !== null && at.row === spot.row && at.column === spot.column;

  const editor = typed !== null && (
    <input
      className="gradebook-input"
      aria-label={text("grid.input", {
        student: rows[spot.row]?.student.name ?? "",
        column: columns[spot.column]?.title ?? "",
      })}
      value={typed}
      inputMode="decimal"
      ref={(input) => input?.focus()}
      onChange={(event) => retype(event.target.value)}
      onKeyDown={(event) => onInputKey(event, spot)}
      onBlur={() => {
        // Clicking elsewhere saves the value.
        if (!isUnsaved.current || !saveEdit()) return;
        isUnsaved.current = false;
        moveTo(spot);
      }}
    />
  );
  const pending = Map.groupBy(saver.pending, ({ student }) => student.personId);
  const drawn = virtualizer.getVirtualItems();

  return (
    <div className="gradebook-frame" ref={frame}>
      <table
        className="gradebook"
        {...asGrid}
        aria-label={text("gradebook.grades")}
        aria-rowcount={isWhole ? layout.headRows + rows.length + 2 : -1}
      >
        <GridHead
          book={book}
          layout={layout}
          sorting={sorting}
          currentColumnId={columns[spot.column]?.columnId}
          actionsOf={actionsOf}
          measure={across.measureElement}
        />
        <tbody
          onKeyDown={(event) => {
            const isOnStudent = event.target instanceof HTMLButtonElement;
            if (isOnStudent && keyInReadingOrder(event.key) === "ArrowRight") focusCell();
            else inCell(onKey)(event);
          }}
          // A screen reader can put the focus on any cell.
          onFocus={inCell(
            (_, at) => typed === null && (at.row !== spot.row || at.column !== spot.column) && moveTo(at),
          )}
          onPaste={inCell(onPaste)}
          onClick={inCell((_, at) => !isEditing(at) && go(at))}
          onDoubleClick={inCell((_, at) => !isEditing(at) && type(at, valueAt(at)))}
        >
          {drawn.map(({ index, start }, at) => {
            const row = rows[index];
            return (
              row && (
                <Fragment key={row.student.personId}>
                  <Gap height={start - (drawn[at - 1]?.end ?? 0)} />
                  <GridRow
                    row={row}
                    at={index}
                    layout={layout}
                    from={from}
                    to={to}
                    current={index === spot.row ? spot.column : null}
                    editor={index === spot.row && editor}
                    pending={pending.get(row.student.personId) ?? nothingPending}
                    measure={virtualizer.measureElement}
                    onStudent={onStudent}
                  />
                </Fragment>
              )
            );
          })}
          <Gap height={virtualizer.getTotalSize() - (drawn.at(-1)?.end ?? 0)} />
        </tbody>
        <GridFoot {...{ layout, rows, isWhole, from, to }} />
      </table>
    </div>
  );
}

/** Takes the room of rows that aren't drawn. */
function Gap({ height }: { readonly height: number }) {
  return height >= 1 && <tr className="gradebook-gap" style={{ blockSize: height }} inert />;
}
