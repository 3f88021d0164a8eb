/** Which students and columns the gradebook shows, and in which order. */
import { useMemo, useRef, useState } from "react";
import {
  type Book,
  type CellState,
  cellIn,
  cellStates,
  differsFromRecord,
  hasState,
  type Row,
} from "./book.ts";
import { type Sorting, sorted } from "./figures.ts";
import { layoutOf } from "./grid/layout.ts";

export const filters = ["all", ...cellStates, "changed"] as const;
export type Filter = (typeof filters)[number];

function filterInAddress() {
  const search = new URLSearchParams(location.search);
  return {
    state: filters.find((each) => each === search.get("state")) ?? "all",
    columnId: search.get("column"),
  };
}

const byName: Sorting = { figure: null, isDescending: false };

/**
 * As in a spreadsheet, rows are sorted and filtered when people ask for it. Entering a grade moves and hides nothing.
 * Sorting waits for all students, because the lowest of the first few would pass for the lowest of the class.
 */
export function useView(book: Book, all: readonly Row[], isWhole: boolean) {
  const [filter, setFilter] = useState<{ readonly state: Filter; readonly columnId: string | null }>(
    filterInAddress,
  );
  const [wanted, sortBy] = useState(byName);
  const sorting = isWhole ? wanted : byName;
  const members = [
    ...all.map(({ student }) => student.personId),
    ...book.columns.map(({ columnId }) => columnId),
  ].join();
  const kept = useRef<{ readonly inputs: readonly unknown[]; readonly chosen: ReturnType<typeof choose> }>(
    null,
  );
  const inputs = [filter, sorting, members];
  if (kept.current === null || kept.current.inputs.some((input, at) => input !== inputs[at]))
    kept.current = { inputs, chosen: choose(book, sorted(all, sorting), filter) };
  const { chosen } = kept.current;
  // The ids are joined into a string, so that the memo below survives more students or another sort order, and the titles aren't
  // drawn again.
  const columnIds = chosen.columnIds.join();
  const layout = useMemo(() => {
    const ids = new Set(columnIds.split(","));
    const columns = book.columns.filter(({ columnId }) => ids.has(columnId));
    return layoutOf(book, columns);
  }, [book, columnIds]);
  const rows = useMemo(() => {
    const byId = new Map(all.map((row) => [row.student.personId, row]));
    return chosen.studentIds.flatMap((id) => byId.get(id) ?? []);
  }, [all, chosen]);
  return {
    rows,
    layout,
    sorting,
    sortBy,
    isUnfinished: !isWhole && (wanted !== byName || filter.state !== "all"),
    state: filter.state,
    show: (state: Filter) => setFilter({ state, columnId: null }),
  };
}

function choose(
  { columns }: Book,
  rows: readonly Row[],
  { state, columnId }: { readonly state: Filter; readonly columnId: string | null },
) {
  const ids = columns.map((column) => column.columnId).filter((id) => (columnId ?? id) === id);
  const has = (row: Row, id: string, wanted: CellState) => hasState(cellIn(row, id), wanted);
  const isAboutCells = state !== "all" && state !== "changed";
  const found = rows.filter((row) =>
    isAboutCells ? ids.some((id) => has(row, id, state)) : state === "all" || differsFromRecord(row),
  );
  return {
    studentIds: found.map(({ student }) => student.personId),
    columnIds: isAboutCells ? ids.filter((id) => found.some((row) => has(row, id, state))) : ids,
  };
}
