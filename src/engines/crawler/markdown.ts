/** Turns an article into the Markdown of our own pages, so that it's shown and quoted like them. */
import Turndown from "turndown";
import { forMarkdown } from "#shared/html/for-markdown.ts";
import { formulaMarkdown } from "#shared/html/formulas.ts";
import { tableMarkdown } from "#shared/html/tables.ts";
import { htmlOf } from "#shared/html/tree.ts";
import { asMarkdown, between } from "../documents/passages/blocks.ts";
import { parsePage, treeOf } from "../html/parse.ts";
import { type PageElement, select } from "./dom.ts";

const converter = new Turndown({ headingStyle: "atx", bulletListMarker: "-", emDelimiter: "*" });
converter.escape = (text) => asMarkdown(text).replace(/^(\d+)([.)] )/, "$1\\$2");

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

// An image is replaced by its description, because loading it would tell its site who reads the page.
rule("image", named(/^IMG$/), (_, image) => between("*", asMarkdown(image.getAttribute("alt") ?? "")));
rule("struck", named(/^S$/), (content) => between("~~", content));
rule("link", named(/^A$/), (content, link) => {
  const href = (link.getAttribute("href") ?? "").replaceAll("(", "%28").replaceAll(")", "%29");
  return href === "" || content.trim() === "" || content.includes("\n") ? content : `[${content}](${href})`;
});
rule("code", named(/^PRE$/), (_, block) => {
  const code = (block.textContent ?? "").replace(/^\n/, "").trimEnd();
  const fence = "`".repeat(Math.max(2, ...(code.match(/`{3,}/g) ?? []).map(({ length }) => length)) + 1);
  return `\n\n${fence}${block.getAttribute("data-language") ?? ""}\n${code}\n${fence}\n\n`;
});
rule(
  "formula",
  (element) => Boolean(element.getAttribute("data-formula")),
  (_, formula) =>
    formulaMarkdown(
      formula.textContent ?? "",
      formula.getAttribute("data-formula") === "block",
      formula.nextSibling?.textContent ?? "",
    ),
);
rule("table", named(/^TABLE$/), (_, table) => {
  const cellsOf = (row: PageElement) =>
    select(row, "th, td").map((cell) => converter.turndown(cell as never));
  return `\n\n${tableMarkdown(select(table, "tr").map(cellsOf))}\n\n`;
});

/** `html` has been through `convertHtml`. */
export function htmlToMarkdown(html: string): string {
  // Notes about losses are ignored: this step only changes how the text looks, and the saved copy links to the original page.
  return converter.turndown(htmlOf(forMarkdown(treeOf(parsePage(html).children), () => {}))).trim();
}
