/** A sheet as a table. Only the beginning: no one reads thousands of rows on a page. */
import { tableCell } from "./html.ts";

export const rowsShownMax = 500;
export const columnsShownMax = 40;

/** A cell that has content. Rows and columns count from 0. */
export interface SheetCell {
  readonly row: number;
  readonly column: number;
  readonly html: string;
  /** How far a merged cell reaches. */
  readonly rows?: number;
  readonly columns?: number;
}

/** The cells as a table, without the rows and columns that have none. */
export function sheetOf(cells: readonly SheetCell[]): { readonly html: string; readonly isCut: boolean } {
  const used = (way: "row" | "column") => [...new Set(cells.map((cell) => cell[way]))].sort((a, b) => a - b);
  const [allRows, allColumns] = [used("row"), used("column")];
  const [rows, columns] = [allRows.slice(0, rowsShownMax), allColumns.slice(0, columnsShownMax)];
  const byRow = Map.groupBy(cells, ({ row }) => row);
  const covered = new Set<string>();
  const lines = rows.map((row) => {
    const own = new Map(byRow.get(row)?.map((cell) => [cell.column, cell]));
    const line = columns.map((column) => {
      if (covered.has(`${row} ${column}`)) return "";
      const cell = own.get(column);
      const down = cell?.rows ? rows.filter((each) => each >= row && each < row + (cell.rows ?? 1)) : [row];
      const across = columns.filter((each) => each >= column && each < column + (cell?.columns ?? 1));
      for (const y of down) for (const x of across) covered.add(`${y} ${x}`);
      return tableCell(cell?.html ?? "", { rows: down.length, columns: across.length });
    });
    return `<tr>${line.join("")}</tr>`;
  });
  return {
    html: rows.length === 0 ? "" : `<table><tbody>${lines.join("")}</tbody></table>`,
    isCut: allRows.length > rows.length || allColumns.length > columns.length,
  };
}
