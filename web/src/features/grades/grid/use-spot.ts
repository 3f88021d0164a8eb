/** Where people are in the gradebook, and what they are typing. Both stay with their cell when rows or columns move. */
import { useState } from "react";
import { useEditing } from "../../../client/live/editing.ts";
import type { Spot } from "../cell-text.ts";
import type { Table } from "../paste.ts";

export interface CellId {
  readonly studentId: string | undefined;
  readonly columnId: string | undefined;
}

interface Edit {
  readonly typed: string;
  /** The table as it was when typing began. The save uses its versions, so a grade that has arrived since causes a conflict. */
  readonly seen: Table;
}

function cellIdAt({ rows, columns }: Table, { row, column }: Spot): CellId {
  return { studentId: rows[row]?.student.personId, columnId: columns[column]?.columnId };
}

/** Null if the student or the column is gone. */
export function spotOf({ rows, columns }: Table, { studentId, columnId }: CellId): Spot | null {
  const row = rows.findIndex(({ student }) => student.personId === studentId);
  const column = columns.findIndex((each) => each.columnId === columnId);
  return row < 0 || column < 0 ? null : { row, column };
}

const first: Spot = { row: 0, column: 0 };

export function useSpot(table: Table) {
  const [cellId, setCellId] = useState(() => cellIdAt(table, first));
  const [edit, setEdit] = useState<Edit | null>(null);
  const found = spotOf(table, cellId);
  // What was typed for a cell that is gone must not end up in another.
  if (found === null && edit !== null) setEdit(null);
  useEditing(edit !== null);
  return {
    spot: found ?? first,
    cellId,
    edit,
    /** Ends the edit. */
    moveTo(to: Spot) {
      setCellId(cellIdAt(table, to));
      setEdit(null);
    },
    beginEdit(at: Spot, typed: string) {
      setCellId(cellIdAt(table, at));
      setEdit({ typed, seen: table });
    },
    retype: (typed: string) => setEdit((begun) => begun && { ...begun, typed }),
  };
}
