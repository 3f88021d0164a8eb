/** The rows of an HTML table with a value in each column, so that each row makes sense alone. */

import { isTitle, repeatedCharactersMax, spreadCells } from "#shared/html/tables.ts";
import type { ParsedElement as Element } from "../../html/parse.ts";

interface Cell {
  readonly markdown: string;
  readonly isSpanning: boolean;
}

/** A merged cell counts for every row and column that it covers. Two rows of heads become one. */
export function gridOf(table: Element, markdownOf: (cell: Element) => string): string[][] {
  const rows = rowsIn(table).map(({ children }) => children.filter((child) => "attribs" in child));
  const grid = spreadCells(rows, (element): [Cell, Cell] => {
    const cell = { markdown: markdownOf(element).trim(), isSpanning: Number(element.attribs.colspan) > 1 };
    return [cell, cell.markdown.length <= repeatedCharactersMax ? cell : { markdown: "", isSpanning: false }];
  });
  const texts = grid.map((line) =>
    Array.from(line, (cell, at) =>
      at > 0 && cell === line[0] && isTitle(line) ? "" : (cell?.markdown ?? ""),
    ),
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
