/** The rows of an HTML table with a value in each column, so that each row makes sense alone. */
import type { Element } from "./tex.ts";

interface Cell {
  readonly markdown: string;
  readonly isSpanning: boolean;
}

const rowsSpannedMax = 1_000;
const columnsMax = 40;
/** A longer text stays in its first place, or it would multiply. */
const repeatedCharactersMax = 200;

/** A merged cell counts for every row and column that it covers. Two rows of heads become one. */
export function gridOf(table: Element, markdownOf: (cell: Element) => string): string[][] {
  const rows = rowsIn(table);
  const grid = rows.map((): (Cell | undefined)[] => []);
  for (const [y, row] of rows.entries()) {
    let x = 0;
    for (const element of row.children.filter((child) => "attribs" in child)) {
      while (grid[y]?.[x] !== undefined) x++;
      const down = Math.min(Math.max(1, Number(element.attribs.rowspan) || 1), rowsSpannedMax);
      const end = Math.min(x + Math.max(1, Number(element.attribs.colspan) || 1), columnsMax);
      const cell = { markdown: markdownOf(element).trim(), isSpanning: end - x > 1 };
      const copy = cell.markdown.length <= repeatedCharactersMax ? cell : { markdown: "", isSpanning: false };
      for (const [below, line] of grid.slice(y, y + down).entries())
        for (let at = x; at < end; at++) line[at] = below === 0 && at === x ? cell : copy;
      x = end;
    }
  }
  // A cell across the whole table is a title or a note.
  const isTitle = (line: readonly (Cell | undefined)[]) => line.length > 1 && new Set(line).size === 1;
  const texts = grid.map((line) =>
    Array.from(line, (cell, at) => (isTitle(line) && at > 0 ? "" : (cell?.markdown ?? ""))),
  );
  const at = grid.findIndex((line) => !isTitle(line));
  const [head = [], next = []] = grid.slice(at, at + 2);
  const isBelowHead = (cell: Cell | undefined, x: number) =>
    head[x]?.isSpanning ? cell !== head[x] : cell === head[x] || !cell?.markdown || !head[x]?.markdown;
  if (head.some((cell) => cell?.isSpanning) && grid.length > at + 2 && next.every(isBelowHead))
    texts.splice(
      at,
      2,
      head.map((cell, x) => [...new Set([cell, next[x]])].map((each) => each?.markdown).join(" ")),
    );
  return texts;
}

/** A table of one cell is only a frame. */
export function isFrame(table: Element): boolean {
  return rowsIn(table).flatMap(({ children }) => children.filter((child) => "attribs" in child)).length <= 1;
}

function rowsIn(element: Element): Element[] {
  return element.name === "tr"
    ? [element]
    : element.children.filter((child) => "attribs" in child).flatMap(rowsIn);
}
