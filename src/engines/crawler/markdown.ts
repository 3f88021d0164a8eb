/** Turns an article into the Markdown of our own pages, so that it's shown and quoted like them. */
import Turndown from "turndown";
import { asMarkdown, between } from "../inspector/passages/blocks.ts";
import { type PageElement, select } from "./dom.ts";

const columnsMax = 40;
const superscripts = new Map([..."0123456789+-−"].map((sign, at) => [sign, "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻"[at]]));
const subscripts = new Map([..."0123456789+-−"].map((sign, at) => [sign, "₀₁₂₃₄₅₆₇₈₉₊₋₋"[at]]));

const converter = new Turndown({ headingStyle: "atx", bulletListMarker: "-", emDelimiter: "*" });
converter.escape = asMarkdown;

/** Later rules win over earlier ones. */
function rule(
  name: string,
  fits: (element: PageElement) => boolean,
  convert: (content: string, element: PageElement) => string,
): void {
  converter.addRule(name, {
    filter: (node: unknown) => fits(node as PageElement),
    replacement: (content: string, node: unknown) => convert(content, node as PageElement),
  });
}

const named = (name: RegExp) => (element: PageElement) => name.test(element.nodeName);

// Showing an image would tell its site who reads the page.
rule("image", named(/^IMG$/), (_, image) => between("*", asMarkdown(image.getAttribute("alt") ?? "")));
rule("struck", named(/^(DEL|S|STRIKE)$/), (content) => between("~~", content));
rule("link", named(/^A$/), (content, link) => {
  const href = (link.getAttribute("href") ?? "").replaceAll("(", "%28").replaceAll(")", "%29");
  return href === "" || content.trim() === "" || content.includes("\n") ? content : `[${content}](${href})`;
});
// Otherwise 10⁶ would become 106.
rule("script", named(/^SU[BP]$/), (content, { nodeName }) => {
  const signs = [...content].map((sign) => (nodeName === "SUP" ? superscripts : subscripts).get(sign));
  if (!signs.includes(undefined)) return signs.join("");
  return `${nodeName === "SUP" ? "^" : "\\_"}${content.length > 1 ? `(${content})` : content}`;
});
rule("code", named(/^PRE$/), (_, block) => {
  const code = (block.textContent ?? "").replace(/^\n/, "").trimEnd();
  const fence = "`".repeat(Math.max(2, ...(code.match(/`{3,}/g) ?? []).map(({ length }) => length)) + 1);
  return `\n\n${fence}${block.getAttribute("data-language") ?? ""}\n${code}\n${fence}\n\n`;
});
rule(
  "formula",
  (element) => Boolean(element.getAttribute("data-math")),
  (_, math) => between(math.getAttribute("data-math") === "block" ? "$$" : "$", math.textContent ?? ""),
);
rule("layout", named(/^(T[DHR]|DETAILS|SUMMARY)$/), (content) => `\n\n${content}\n\n`);
rule(
  "table",
  // A table with these inside arranges the page, and its cells become paragraphs.
  (element) => element.nodeName === "TABLE" && !element.querySelector("table, pre, h1, h2, h3"),
  (_, table) => `\n\n${table.querySelector("caption")?.textContent ?? ""}\n\n${tableMarkdown(table)}\n\n`,
);

/** A merged cell is repeated in each of its rows and columns, so that every row makes sense alone. */
function tableMarkdown(table: PageElement): string {
  const rows = select(table, "tr");
  const grid = rows.map((): string[] => []);
  for (const [at, row] of rows.entries()) {
    let column = 0;
    for (const cell of select(row, "th, td")) {
      while (grid[at]?.[column] !== undefined) column++;
      const span = (name: string) => Math.max(1, Number(cell.getAttribute(name)) || 1);
      const text = converter.turndown(cell as never).replaceAll(/\s+/g, " ");
      const end = Math.min(columnsMax, column + span("colspan"));
      for (const covered of grid.slice(at, at + span("rowspan")))
        for (let to = column; to < end; to++) covered[to] = text.replaceAll("|", "\\|");
    }
  }
  const width = grid.reduce((widest, { length }) => Math.max(widest, length), 1);
  const line = (cells: readonly string[]) =>
    `| ${Array.from({ length: width }, (_, at) => cells[at] ?? "").join(" | ")} |`;
  const lines = grid.map(line);
  return lines.length === 0 ? "" : lines.toSpliced(1, 0, line(Array(width).fill("---"))).join("\n");
}

export function htmlToMarkdown(html: string): string {
  return converter.turndown(html).trim();
}
