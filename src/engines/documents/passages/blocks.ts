/** What every kind of file is read into, before it is split into passages. */
import { plainInlineText } from "#shared/text/plain-text.ts";

export type Block = {
  /** Such as `page=3`. See `src/shared/place-address.ts`. */
  readonly place: string;
} & (
  | { readonly kind: "heading"; readonly level: number; readonly title: string }
  | { readonly kind: "text"; readonly markdown: string }
  | { readonly kind: "code"; readonly language: string; readonly code: string }
  /** One row of a table. The cells of both lists are Markdown. */
  | { readonly kind: "row"; readonly head: readonly string[]; readonly cells: readonly string[] }
);

/** Markdown that shows exactly this text. */
export function asMarkdown(text: string): string {
  return text.replace(/[\\`*[\]$~]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|^[#>]/gmu, "\\$&");
}

/** A code span, with the spaces around it kept outside. */
export function asCodeSpan(code: string): string {
  return code.includes("`") ? asMarkdown(code) : between("`", code);
}

/** Puts marks around a text. Markdown ignores them if there is a space on their inner side. */
export function between(mark: string, text: string): string {
  const inner = text.trim();
  return inner === "" ? text : text.replace(inner, () => mark + inner + mark);
}

const columnsMax = 40;
/** The head is repeated for every row, so a long one would multiply the text. */
const headCharactersMax = 80;

/** Whether a row is a label and its value, as in "Room: | B12". A head looks the same in both of its cells. */
function isLabeled(cells: readonly string[]): boolean {
  const [first, second] = cells.map((cell) => /(?::|\*\*)$/.test(cell));
  return cells.length === 2 && first === true && !second && cells[1] !== "";
}

/** The rows of a table whose first row, after any titles, is its head. A table of labels and values has none. */
export function* rowBlocks(
  rows: Iterable<{ readonly place: string; readonly cells: readonly string[] }>,
): Generator<Block> {
  let head: readonly string[] | null = null;
  let lone: Block | null = null;
  let hasLabels = false;
  for (const row of rows) {
    const { place } = row;
    const cells = row.cells.slice(0, columnsMax).map((cell) => cell.replace(/\s+/g, " ").trim());
    const filled = cells.filter((cell) => cell !== "");
    if (filled.length === 0) continue;
    const asText = { kind: "text", place, markdown: filled.join("; ") } as const;
    const isTitle = filled.length === 1 && cells.length > (cells[0] === "" ? 2 : 1);
    hasLabels ||= head === null && isLabeled(cells);
    if (hasLabels) yield { ...asText, markdown: filled.join(/:\**$/.test(filled[0] ?? "") ? " " : ": ") };
    else if (head !== null) {
      lone = null;
      yield { kind: "row", place, head, cells };
    } else if (isTitle || cells.some((cell) => cell.length > headCharactersMax)) yield asText;
    else [head, lone] = [cells, asText];
  }
  if (lone !== null) yield lone;
}

/** A row as a line that makes sense alone: "Planet: Mars; Moons: 2". */
export function rowText(head: readonly string[], cells: readonly string[]): string {
  return namedCells(head, cells).map(plainInlineText).join("; ");
}

/** The cells that aren't empty, each after the name of its column. */
export function namedCells(head: readonly string[], cells: readonly string[]): string[] {
  return cells.flatMap((cell, column) =>
    cell === "" ? [] : [head[column] ? `${head[column]}: ${cell}` : cell],
  );
}
