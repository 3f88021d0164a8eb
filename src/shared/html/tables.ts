/** Tables as Markdown has them: a value in each column, and one line in each cell. */
import {
  elementsIn,
  type HtmlElement,
  type HtmlNode,
  htmlOf,
  isBlank,
  isBlock,
  isElement,
  named,
  newElement,
  type OnLoss,
  textOf,
} from "./tree.ts";

const rowsSpannedMax = 1_000;
const columnsMax = 40;
/** A merged cell with more text than this isn't repeated in each place that it covers, because the copies would bloat the table. */
export const repeatedCharactersMax = 200;
/** All copies of one cell together, with their markup. */
const copiesLengthMax = 20_000;
/** A cell with more text than this is a column of the page, and no longer data. */
const cellLengthMax = 600;

const spanOf = (attribute: string | undefined, max: number) =>
  Math.max(1, Math.min(Number.parseInt(attribute ?? "", 10) || 1, max));

/** Puts a merged cell into every row and column that it covers, so that each row makes sense alone. */
export function spreadCells<Element extends Pick<HtmlElement, "attribs">, Cell>(
  rows: readonly (readonly Element[])[],
  read: (element: Element) => readonly [first: Cell, copy: Cell],
): (Cell | undefined)[][] {
  const grid = rows.map((): (Cell | undefined)[] => []);
  for (const [y, row] of rows.entries()) {
    let x = 0;
    for (const element of row) {
      while (grid[y]?.[x] !== undefined) x++;
      const end = x + spanOf(element.attribs.colspan, columnsMax - x);
      const [first, copy] = read(element);
      for (const [below, line] of grid
        .slice(y, y + spanOf(element.attribs.rowspan, x < columnsMax ? rowsSpannedMax : 1))
        .entries())
        for (let at = x; at < end; at++) line[at] = below === 0 && at === x ? first : copy;
      x = end;
    }
  }
  return grid;
}

/** A cell across the whole table is a title or a note, and isn't repeated. */
export const isTitle = (line: readonly unknown[]): boolean => line.length > 1 && new Set(line).size === 1;

/** A `table` with nothing but `tr` and their cells, or paragraphs if it only arranges the page. */
export function plainTable(table: HtmlElement, onLoss: OnLoss): HtmlNode[] {
  const rows: HtmlElement[][] = [];
  // Browsers show what is in no cell before the table.
  const stray: HtmlNode[] = [];
  function visit(node: HtmlNode): void {
    if (!isElement(node) || !/^(?:t[rdh]|thead|tbody|tfoot|col|colgroup)$/.test(node.name))
      return void stray.push(node);
    const isCell = /^t[dh]$/.test(node.name);
    if (node.name === "tr" || (isCell && rows.length === 0)) rows.push([]);
    if (isCell) rows.at(-1)?.push(node);
    else node.children.forEach(visit);
  }
  table.children.forEach(visit);
  const cells = rows.flat();
  const isDeclared = table.attribs.role === "presentation";
  if (!isDeclared && !isLayout(cells)) return [...stray, newElement("table", plainRows(rows, onLoss))];
  if (!isDeclared && rows.length > 1 && cells.length > rows.length) onLoss("table");
  return [...stray, ...cells.map(({ children }) => newElement("div", children))];
}

function isLayout(cells: readonly HtmlElement[]): boolean {
  const hasHead = cells.some(({ name }) => name === "th");
  const blocks = hasHead ? /^(?:table|pre)$/ : /^(?:table|pre|h[1-6]|iframe|video|blockquote)$/;
  if (named(elementsIn(cells), blocks).length > 0) return true;
  return (
    !hasHead && (cells.length <= 1 || cells.some((cell) => textOf([cell]).trim().length > cellLengthMax))
  );
}

function plainRows(rows: readonly (readonly HtmlElement[])[], onLoss: OnLoss): HtmlElement[] {
  const empty = newElement("td", []);
  const grid = spreadCells(rows, ({ name, attribs, children }) => {
    if (Number(attribs.colspan) > 1 || Number(attribs.rowspan) > 1) onLoss("mergedCells");
    const cell = newElement(name, inOneLine(children, onLoss));
    const text = textOf([cell]);
    // Importers mark a question's gaps with noncharacters. Repeating such a cell would repeat the gap.
    const isRepeated = text.length <= repeatedCharactersMax && !/\p{Noncharacter_Code_Point}/u.test(text);
    const copies = spanOf(attribs.colspan, columnsMax) * spanOf(attribs.rowspan, rows.length);
    if (copies * htmlOf([cell]).length > copiesLengthMax) return [cell, empty];
    return [cell, isRepeated && named(elementsIn(children), /^img$/).length === 0 ? cell : empty];
  });
  const width = grid.reduce((widest, { length }) => Math.max(widest, length), 1);
  return grid.map((line, y) => {
    const shown = isTitle(line) ? line.slice(0, 1) : line;
    return newElement(
      "tr",
      Array.from({ length: y === 0 ? width : line.length }, (_, x) => shown[x] ?? empty),
    );
  });
}

function inOneLine(nodes: readonly HtmlNode[], onLoss: OnLoss): HtmlNode[] {
  let state: "empty" | "inLine" | "afterLine" = "empty";
  function endLine(): string {
    if (state === "inLine") state = "afterLine";
    return " ";
  }
  function flatten(node: HtmlNode): HtmlNode | HtmlNode[] {
    if (isElement(node)) {
      if (!isBlock(node) && node.name !== "br") return { ...node, children: node.children.flatMap(flatten) };
      const label = (item: HtmlNode) =>
        node.name === "ol" && isElement(item) ? `${item.attribs["data-label"] ?? ""} ` : "";
      return [
        endLine(),
        ...node.children.flatMap((child) => [label(child), flatten(child)].flat()),
        endLine(),
      ];
    }
    if (isBlank(node)) return node;
    if (state === "afterLine") onLoss("cellLines");
    state = "inLine";
    return node;
  }
  return nodes.flatMap(flatten);
}

/** The Markdown of a table whose cells are Markdown. The first row is its head. */
export function tableMarkdown([head = [], ...rows]: readonly (readonly string[])[]): string {
  const lineOf = (cells: readonly string[]) =>
    `| ${cells.map((cell) => cell.replaceAll(/\s+/g, " ").replaceAll("|", "\\|")).join(" | ")} |`;
  return [head, head.map(() => "---"), ...rows].map(lineOf).join("\n");
}
