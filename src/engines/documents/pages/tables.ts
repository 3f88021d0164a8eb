/** Finds the cells of tables on a printed page, by how their texts line up and by the lines between them. */
import type { Figure } from "./figures.ts";
import { isMath, isWordless } from "./formulas.ts";
import { type Fragment, lettersOf, listMark, type Row } from "./fragments.ts";
import { lookOf } from "./line-text.ts";
import type { PageLayout } from "./reading-order.ts";

/** The lines of a cell, from top to bottom. */
export type Cell = Fragment[][];

/** A line of text, a table by rows and columns, or what only a picture can show. */
export type Stretch =
  { readonly row: Row } | { readonly table: readonly (readonly Cell[])[] } | { readonly figure: Figure };

type Column = Pick<Fragment, "left" | "right">;

/** Splits rows that share a gutter into tables and the lines between them. */
export function tablesIn(rows: readonly Row[], layout: PageLayout): Stretch[] {
  const starts = rows.map((row) => (layout.isRightToLeft ? -(row.at(-1)?.right ?? 0) : row[0].left));
  const edge = Math.min(...starts.filter((_, at) => (rows[at]?.length ?? 0) > 1));
  const groups: Row[][] = [[]];
  for (const [at, row] of rows.entries()) {
    const [above, below] = [rows[at - 1], rows[at + 1]];
    const isClose = (other: Row | undefined) =>
      other !== undefined && Math.abs(other[0].baseline - row[0].baseline) < 1.7 * row[0].size;
    const isInside =
      (groups.at(-1)?.length ?? 0) > 0 &&
      isClose(above) &&
      ((starts[at] ?? 0) > edge + row[0].size || (isClose(below) && (below?.length ?? 0) > 1));
    if (row.length > 1 || isInside || isBoxed(row, layout)) groups.at(-1)?.push(row);
    else groups.push([row], []);
  }
  return groups.flatMap((group): Stretch[] => {
    const table = tableOf(group, layout);
    return table === null ? group.map((row) => ({ row })) : [{ table }];
  });
}

/** Whether these rows are ordinary lines despite their wide gaps, as in code, formulas, lists and tables of contents. */
function readsAsLines(rows: readonly Row[]): boolean {
  const [head = []] = rows;
  const cells = rows.flat();
  const glyphs = cells.flatMap((cell) => cell.glyphs);
  const isCode = glyphs.filter((glyph) => lookOf(glyph) === "monospace").length > 0.8 * glyphs.length;
  const isFormula = cells.every((cell) => isWordless(cell.glyphs)) && glyphs.some(isMath);
  const isList = head.filter((cell) => listMark.test(lettersOf(cell))).length > head.length / 2;
  const isContents = cells.some((cell) => lettersOf(cell).includes("....."));
  return isContents || isCode || isFormula || isList;
}

/** Whether at least three upright lines pass the row: a frame has only two. */
export function isBoxed([{ baseline }]: Row, { rules }: PageLayout): boolean {
  const upright = rules.filter(([, top, , bottom]) => top < baseline - 2 && bottom > baseline);
  return new Set(upright.map(([x]) => Math.round(x / 4))).size >= 3;
}

function tableOf(rows: readonly Row[], layout: PageLayout): Cell[][] | null {
  const columns = columnsOf(rows);
  if (!isTable(rows, columns, layout)) return null;
  const borders = rows.map(([{ baseline, left }], at) => {
    const above = rows[at - 1]?.[0].baseline ?? baseline;
    return layout.rules.some(([from, y, to]) => y > above && y < baseline && from <= left + 1 && to > left);
  });
  const hasBorders = borders.filter(Boolean).length >= Math.min(2, rows.length - 1);
  const table: Cell[][] = [];
  for (const [at, row] of rows.entries()) {
    const cells = columns.map((): Fragment[] => []);
    for (const fragment of row) cells[columns.findIndex((each) => overlaps(each, fragment))]?.push(fragment);
    if (layout.isRightToLeft) cells.reverse();
    const step = (row[0].baseline - (rows[at - 1] ?? row)[0].baseline) / row[0].size;
    const last = table.at(-1);
    if (last === undefined || borders[at] || !wraps(cells, step, hasBorders))
      table.push(cells.map((cell) => [cell]));
    else for (const [column, cell] of cells.entries()) last[column]?.push(cell);
  }
  return table.length < 2 ? null : table;
}

/** Whether a line goes on with the cells above it. `step` is its distance from them, in font sizes. */
function wraps(cells: readonly Fragment[][], step: number, hasBorders: boolean): boolean {
  const texts = cells.map((cell) => cell.map(lettersOf).join(""));
  // Cells with fewer lines can be centered between those of their neighbors.
  if (step < 0.9) return true;
  if (hasBorders) return texts.includes("") || !texts.some((text) => /^[\d.,%−-]+$/.test(text));
  return step < 1.5 && texts[0] === "" && texts.every((text) => /^(?:$|[\p{Ll}\p{Lo}(])/u.test(text));
}

const overlaps = (a: Column, b: Column) => a.left <= b.right && b.left <= a.right;

/** Narrow cells come first, so that a cell across two columns doesn't join them. */
function columnsOf(rows: readonly Row[]): Column[] {
  const columns: Column[] = [];
  const join = (column: Column, { left, right }: Column) =>
    Object.assign(column, { left: Math.min(column.left, left), right: Math.max(column.right, right) });
  const isShared = (a: Column, b: Column) =>
    rows.some((row) =>
      row.some((one) => overlaps(a, one) && row.some((other) => other !== one && overlaps(b, other))),
    );
  for (const { left, right } of rows.flat().sort((a, b) => a.right - a.left - (b.right - b.left))) {
    const [first, ...more] = columns.filter((column) => overlaps(column, { left, right }));
    if (first === undefined) columns.push({ left, right });
    else if (more.every((other) => !isShared(first, other))) {
      for (const other of more) join(first, columns.splice(columns.indexOf(other), 1)[0] ?? other);
      join(first, { left, right });
    }
  }
  return columns.sort((a, b) => a.left - b.left);
}

/** Whether these rows are a table. In doubt they aren't, because a table's first row is used to name every cell below it. */
function isTable(rows: readonly Row[], columns: readonly Column[], layout: PageLayout): boolean {
  const [head] = rows;
  const full = rows.filter(({ length }) => length > 1).length;
  if (head === undefined || full < 2 || columns.length < 2) return false;
  if (rows.every((row) => isBoxed(row, layout))) return true;
  const isForm = lettersOf(head[0]).endsWith(":");
  if (readsAsLines(rows) || isForm || head.length < columns.length / 2) return false;
  if (columns.length > 2) return full >= 3 || rows.every(({ length }) => length === columns.length);
  const isBold = (row: Row | undefined) =>
    row?.every((cell) => cell.glyphs.every((each) => lookOf(each) === "bold"));
  const isNumber = (row: Row) => row.some((cell) => /^[^\p{L}]*\d/u.test(lettersOf(cell)));
  const hasHead = (isBold(head) && !isBold(rows[1])) || (!isNumber(head) && rows.slice(1).every(isNumber));
  return full >= 3 && head.length === 2 && hasHead;
}
