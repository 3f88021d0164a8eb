/** Writes imported HTML as Markdown, with the images of its file, and notes all that differs from the original. */

import { parseDocument } from "htmlparser2";
import { inFont } from "#engines/documents/passages/formatting.ts";
import { cascade } from "#engines/html/css-cascade.ts";
import { type Page, treeOf } from "#engines/html/parse.ts";
import { depthMax, escaped, tag } from "#engines/xml/tags.ts";
import { excerpt, Unconvertible } from "#engines/xml/unconvertible.ts";
import { convertHtml } from "#shared/html/convert.ts";
import { forMarkdown } from "#shared/html/for-markdown.ts";
import { texPattern } from "#shared/html/formulas.ts";
import { legibleInAnyColor } from "#shared/html/legibility.ts";
import { tableMarkdown } from "#shared/html/tables.ts";
import {
  elementsIn,
  type HtmlElement,
  type HtmlNode,
  isBlock,
  isElement,
  isEmbedded,
  type Loss,
  type OnLoss,
  textOf,
} from "#shared/html/tree.ts";
import type { Reading } from "../reading.ts";
import { turndown } from "./libraries.ts";
import { escapeMarkdown, texOf } from "./markdown.ts";
import { isToolLaunch, sourceOf, webAddressOf } from "./players.ts";
import { htmlWriter } from "./to-html.ts";

const converted = /^(p|div|h[1-6]|strong|em|s|code|ul|li|blockquote|label|small|big|bdi|nobr|wbr|html|body)$/;
const withoutText = /^(script|applet|svg|input|select|textarea|button|include|link|template)$/;
/** Styles that can carry meaning, as in "the red word". Fonts, sizes and spacing don't. */
const meaningfulStyles = Object.entries({
  color: /^(?!inherit|initial|black|#000(?:000)?$)./,
  "background-color": /^(?!inherit|initial|transparent|white|#fff(?:fff)?$)./,
  "white-space": /^pre$/,
  "text-decoration": /under|over/,
  "text-decoration-line": /under|over/,
});
/** What the themes of Moodle and Canvas hide. */
const themeSheet =
  ".hidden, .d-none, .accesshide, .sr-only, .visually-hidden, .screenreader-only { display: none }";

const lossNotes: Readonly<Record<Loss, string>> = {
  hidden: "Hidden text is left out.",
  collapsed: "A collapsed section is left out, because it may be a solution.",
  opened: "Sections that opened with a click are always shown.",
  languages: "The text is shown in all of its languages.",
  readings: "Readings are shown in parentheses, not above the text.",
  codeFormatting: "Code keeps only its plain text.",
  script: "A subscript or superscript is simplified. Check how it looks.",
  complexFormula: "A complex formula is converted from MathML. Check how it looks.",
  drawnFormula: "A formula came without its source. Write it again.",
  mergedCells: "Merged cells of a table are split. Check its columns.",
  cellLines: "The lines in a table cell are joined.",
  table: "The cells of a table become paragraphs.",
};

/** Markdown for HTML. What it can't hold goes into the notes of `reading`. `repair` can change the HTML first. */
export function fromHtml(html: string, reading: Reading, repair?: (nodes: HtmlNode[]) => HtmlNode[]): string {
  return reading.restore(
    markdownOf(
      nodesOf(html, (sentence) => reading.note(sentence), repair),
      reading,
    ),
  );
}

/** For names and other fields that are plain text here, and sometimes HTML in the original. */
export function plainFromHtml(text = "", note: (sentence: string) => void = () => {}): string {
  if (!looksLikeHtml(text)) return text;
  function linesOf(node: HtmlNode): string {
    if (!isElement(node)) return node.replaceAll(/\s+/g, " ");
    const inner = withoutText.test(node.name) ? "" : node.children.map(linesOf).join("");
    return isBlock(node) || node.name === "br" ? `${inner}\n` : inner;
  }
  return nodesOf(text, note)
    .map(linesOf)
    .join("")
    .replaceAll(/ ?\n ?/g, "\n")
    .trim();
}

function nodesOf(
  html: string,
  note: (sentence: string) => void,
  repair = (nodes: HtmlNode[]) => nodes,
): HtmlNode[] {
  // The `<` in "x<y" starts no tag, and must not take the rest of the text with it.
  const page = parseDocument(html.replaceAll(/<(?!!)(?=[^<>"']*(?:<|$))/g, "&lt;"));
  requireShallow(page.children, 0);
  const onLoss: OnLoss = (loss, text) =>
    note(text ? `${lossNotes[loss]} "${excerpt(text)}"` : lossNotes[loss]);
  const styles = /class|<style/i.test(html) ? cascade(page, [themeSheet]) : undefined;
  const nodes = convertHtml(repair(treeOf(page.children, styles)), {
    legibility: legibleInAnyColor,
    inFont,
    onLoss,
  });
  for (const { style, attribs } of elementsIn(nodes)) {
    for (const [property, values] of meaningfulStyles)
      if (values.test(style[property] ?? "")) note(`Formatting is removed: ${property}.`);
    if (attribs.color ?? attribs.bgcolor) note("Formatting is removed: color.");
  }
  return forMarkdown(nodes, onLoss);
}

function requireShallow(nodes: Page["children"], depth: number): void {
  if (depth > depthMax) throw new Unconvertible(`The HTML is nested more than ${depthMax} levels deep.`);
  for (const node of nodes) if ("attribs" in node) requireShallow(node.children, depth + 1);
}

/** Markdown for plain text, with its line breaks and TeX. */
export function fromPlain(text: string, reading: Reading): string {
  const lines = keepTex(text, reading).trim().split("\n");
  return reading.restore(
    lines
      .map((line) => escapeMarkdown(line.trim()))
      .join("\n")
      .replaceAll(/(?<=.)\n(?=.)/g, "  \n"),
  );
}

/** Whether a text of unknown format is HTML. A question about `<b>` or `List<T>` isn't. */
export const looksLikeHtml = (text: string): boolean =>
  /<\/\w+>|<br ?\/?>|<img\s|&(?:[a-z]+|#\d+|#x[\da-f]+);|\{mlang\}/i.test(text);

function keepTex(text: string, reading: Reading): string {
  return text.replaceAll(new RegExp(texPattern, "g"), (typed) => reading.formula(texOf(typed)));
}

const emphasisTags = /<\/?(?:strong|em|s)>/g;
const toHtml = htmlWriter(() => "");

/** Markdown can't emphasize everything: `2*(x)*3` keeps its stars. So we look at the result. */
function markdownOf(nodes: readonly HtmlNode[], reading: Reading): string {
  const html = simplified(nodes, reading)
    .replaceAll(/((?:<br>\s*){1,9})((?:<\/(?:strong|em|s)>)+)/g, "$2$1")
    .replaceAll(/<\/(strong|em|s|code)><\1>/g, "");
  const markdown = convert(html);
  const withoutEmphasis = html.replaceAll(emphasisTags, "");
  if (withoutEmphasis === html) return markdown;
  const plain = convert(withoutEmphasis);
  const marksShownBy = (text: string) => toHtml(reading.restore(text)).match(/[*~]/g)?.length ?? 0;
  if (marksShownBy(markdown) <= marksShownBy(plain)) return markdown;
  reading.note("Formatting is removed: bold, italics or strikethrough.");
  return plain;
}

function convert(html: string): string {
  // Most options are only a few words, and Turndown builds a whole document each time.
  const words = /^(?:<p>)?([^<&]*)(?:<\/p>)?$/.exec(html)?.[1];
  if (words !== undefined) return escapeMarkdown(words.replaceAll(/[ \t\r\n]+/g, " ").trim());
  return turndown()
    .turndown(html)
    .replaceAll(/ {0,2}\n\s*\n/g, "\n\n")
    .trim();
}

/** Turndown only gets the elements that it converts faithfully. */
function simplified(nodes: readonly HtmlNode[], reading: Reading): string {
  return nodes.map((node) => (isElement(node) ? simplifiedElement(node, reading) : escaped(node))).join("");
}

function simplifiedElement(element: HtmlElement, reading: Reading): string {
  const { name, attribs, children } = element;
  const inner = () => simplified(children, reading);
  const { href = "", "data-formula": display } = attribs;
  if (display !== undefined) return reading.formula({ tex: textOf(children), isBlock: display === "block" });
  if (converted.test(name)) return tag(name, {}, inner());
  if (name === "object" && attribs.type?.startsWith("image/"))
    return reading.image(attribs.data ?? "", textOf(children));
  switch (name) {
    case "br":
    case "hr":
      return `<${name}>`;
    case "ol":
      return tag(name, { start: attribs.start }, inner());
    case "pre": {
      // Empty lines are protected from the cleanup of empty paragraphs.
      const code = inner().replaceAll(/^ *$/gm, () => reading.keep(""));
      return tag(name, {}, tag("code", { class: `language-${attribs["data-language"]}` }, code));
    }
    case "a":
      if (/^(https?|mailto):/i.test(href)) return tag("a", { href }, inner());
      if (href !== "") reading.note(`The link to ${excerpt(href)} is removed.`);
      return inner();
    case "img":
      return reading.image(attribs.src ?? "", attribs.alt ?? "");
    case "table": {
      const cellsOf = (row: HtmlElement) =>
        row.children.filter(isElement).map((cell) => reading.restore(markdownOf(cell.children, reading)));
      return tag("p", {}, reading.keep(tableMarkdown(children.filter(isElement).map(cellsOf))));
    }
    case "u":
    case "mark":
      reading.note("Underlined or highlighted text is shown in italics.");
      return tag("em", {}, inner());
  }
  if (!isEmbedded(element) && !withoutText.test(name)) {
    reading.note(`The element <${name}> is removed. Its text is kept.`);
    return inner();
  }
  const played = sourceOf(element)?.attribs;
  const source = played?.src || played?.data || attribs.href;
  if (source && isEmbedded(element)) {
    const link = linkToPlayer(element, source, reading);
    if (link !== null) return link;
  }
  reading.note(`Embedded content is left out: <${name}>${source ? ` ${excerpt(source, 100)}` : ""}`);
  return "";
}

/** Null if no address is left that people could open. */
function linkToPlayer({ name, attribs }: HtmlElement, source: string, reading: Reading): string | null {
  const href = webAddressOf(source);
  const title = excerpt(attribs.title ?? "", 200);
  const shown = excerpt(title || (href ?? source), 100);
  if (href === null) {
    if (title === "") return null;
    reading.note(`Embedded content has no address that works here. Only its title is kept: ${shown}`);
    return tag("p", {}, escaped(title));
  }
  reading.note(
    isToolLaunch(source)
      ? `Content from an external tool becomes a link. Check that students can open it: ${shown}`
      : `Embedded content becomes a link: ${shown}`,
  );
  const label = title || (name === "audio" ? "Open the recording" : "Open the embedded content");
  return ` ${tag("a", { href }, escaped(label))} `;
}
