/**
 * Saves grades in the gradebook. Each is sent with the version that people saw, so they never overwrite someone else's
 * grade without knowing. New values appear immediately, can be undone, and wait for a decision if they can't be saved.
 */
import { type InfiniteData, useQueryClient } from "@tanstack/react-query";
import { useRef, useState } from "react";
import { batchesOf } from "../../../../src/base/batches.ts";
import { CallError } from "../../client/client.ts";
import { useCommand } from "../../client/data.ts";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import {
  type Book,
  type Cell,
  type Column,
  isAboveMax,
  type Row,
  recalculated,
  takesZeroForMissing,
} from "./book.ts";
import { ownPoints, type Table } from "./paste.ts";

export interface CellChange {
  readonly column: Column;
  readonly student: Row["student"];
  readonly cell: Cell;
  readonly points: number | null;
  readonly excused: boolean;
  /** Whether it's a 0 that only counts while the work is missing. */
  readonly isForMissing?: boolean;
}

/** Grades that weren't saved, and why. */
export interface Unsaved {
  readonly cellChanges: readonly CellChange[];
  readonly error: unknown;
}

/** Whether someone else changed the grade first. The message says who changed what. */
export function isConflict(error: unknown): error is CallError {
  return error instanceof CallError && error.code === "stale_version";
}

export interface CellSaver {
  /** `left` says what else was pasted and can't be saved. It joins the message about what was saved. */
  readonly save: (cellChanges: readonly CellChange[], left?: string) => Promise<void>;
  /** The values that are being saved, the latest first. */
  readonly pending: readonly CellChange[];
  /** An earlier table with what was saved here since, so that people are never in conflict with themselves. */
  readonly withOwnChanges: (table: Table) => Table;
  /** Each stays until people decide or save its cells again, because they may be typing in the next cell already. */
  readonly unsaved: readonly Unsaved[];
  readonly drop: (unsaved: Unsaved) => void;
}

/** The most cells that fit into one call. */
const cellsPerCallMax = 100;

/** Above this many cells, checking the whole page after each grade would keep people waiting. */
const checkedCellsMax = 2_000;

export function useCellSaver(book: Book, studentCount: number): CellSaver {
  const { courseId } = book.course;
  const client = useQueryClient();
  const { run } = useCommand("grades.setGradeCells", {
    showsOutput: studentCount * book.columns.length > checkedCellsMax,
  });
  const [pending, setPending] = useState<readonly CellChange[]>([]);
  const [unsaved, setUnsaved] = useState<readonly Unsaved[]>([]);
  /** The last cell that was saved in each place, and the version that it replaced. */
  const saved = useRef(new Map<string, { readonly replaced: number; readonly cell: Cell }>());

  function withOwnChange(cell: Cell, { personId }: Row["student"]): Cell {
    const own = saved.current.get(keyOf(cell.columnId, personId));
    return own?.replaced === cell.version ? own.cell : cell;
  }

  /** Puts saved cells into the rows that are loaded, with their new totals. */
  function show(cells: readonly (Cell & { readonly studentId: string })[]): void {
    const byStudent = Map.groupBy(cells, ({ studentId }) => studentId);
    const withSaved = (row: Row): Row[] => {
      const own = byStudent.get(row.student.personId);
      if (own === undefined) return [row];
      const newest = (cell: Cell) =>
        own.find(({ columnId, version }) => columnId === cell.columnId && version > cell.version) ?? cell;
      return recalculated([{ ...row, cells: row.cells.map(newest) }], book);
    };
    client.setQueriesData<InfiniteData<{ readonly items: readonly Row[] }>>(
      { queryKey: ["grades.listGradebookRows", { courseId }], type: "active" },
      (data) =>
        data && {
          ...data,
          pages: data.pages.map((page) => ({ ...page, items: page.items.flatMap(withSaved) })),
        },
    );
  }

  async function save(cellChanges: readonly CellChange[], left = ""): Promise<void> {
    setUnsaved((all) => without(all, cellChanges));
    setPending((all) => [...all, ...cellChanges]);
    const undone: CellChange[] = [];
    function say(said: string) {
      const count = cellChanges
        .slice(0, undone.length)
        .filter(({ points, excused, column }) => !excused && isAboveMax(points, column.pointsMax)).length;
      const more = count === 0 ? left : `${text("grid.aboveMax", { count })} ${left}`;
      toast(more === "" ? said : `${said}. ${more}`, () => void save(undone), { stays: more !== "" });
    }
    try {
      for (const some of batchesOf(cellChanges, cellsPerCallMax)) {
        const { cells } = await run({
          courseId,
          reason: "",
          cells: some.map(({ column, student, cell, points, excused, isForMissing }) => ({
            columnId: column.columnId,
            studentId: student.personId,
            version: cell.version,
            points,
            excused,
            isForMissing: isForMissing ?? takesZeroForMissing(cell, column),
          })),
        });
        show(cells);
        for (const [at, cellChange] of some.entries()) {
          const now = cells[at];
          if (now === undefined) continue;
          const key = keyOf(now.columnId, cellChange.student.personId);
          saved.current.set(key, { replaced: cellChange.cell.version, cell: now });
          undone.push({
            ...cellChange,
            cell: now,
            points: ownPoints(cellChange.cell, cellChange.column),
            excused: cellChange.cell.isExcused,
            isForMissing: cellChange.cell.isZeroForMissing === true,
          });
        }
      }
      const [only] = cellChanges;
      say(
        cellChanges.length === 1 && only !== undefined
          ? text("grid.savedOne", { student: only.student.name, column: only.column.title })
          : text("grid.saved", { count: cellChanges.length }),
      );
    } catch (error) {
      // The batches before the one that failed were saved, so report those.
      if (undone.length > 0) say(text("grid.saved", { count: undone.length }));
      else if (left !== "") toast(left, undefined, { stays: true });
      const rest = cellChanges.slice(undone.length);
      setUnsaved((all) => [...without(all, rest), { cellChanges: rest, error }]);
      // Load the other person's value and version before people decide.
      if (isConflict(error)) await client.invalidateQueries({ queryKey: ["grades.listGradebookRows"] });
    } finally {
      const ended = new Set(cellChanges);
      setPending((all) => all.filter((cellChange) => !ended.has(cellChange)));
    }
  }

  return {
    save,
    pending: pending.toReversed(),
    withOwnChanges: ({ columns, rows }) => ({
      columns,
      rows: rows.map((row) => ({ ...row, cells: row.cells.map((cell) => withOwnChange(cell, row.student)) })),
    }),
    unsaved,
    drop: (dropped) => setUnsaved((all) => without(all, dropped.cellChanges)),
  };
}

/** What is still unsaved in other cells. */
function without(all: readonly Unsaved[], cellChanges: readonly CellChange[]): Unsaved[] {
  const places = new Set(cellChanges.map(placeOf));
  return all.flatMap((unsaved) => {
    const open = unsaved.cellChanges.filter((cellChange) => !places.has(placeOf(cellChange)));
    return open.length === 0 ? [] : { ...unsaved, cellChanges: open };
  });
}

/** A key for the cell that a change is for. */
export function placeOf({ column, student }: CellChange): string {
  return keyOf(column.columnId, student.personId);
}

function keyOf(columnId: string, studentId: string): string {
  return `${columnId} ${studentId}`;
}
