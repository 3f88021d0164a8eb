/**
 * Turns HTML into Markdown. Turndown only gets the elements that it converts faithfully. We convert images, formulas and
 * tables first, and report everything else.
 */

import { DomUtils, parseDocument } from "htmlparser2";
import type { Xml as Element } from "#engines/inspector/documents/xml.ts";
import { excerpt, Unconvertible } from "../format.ts";
import type { Reading } from "../reading.ts";
import { mathmlToLatex, turndown } from "./libraries.ts";
import { escapeMarkdown, texOf, texPattern } from "./markdown.ts";
import { isPlayer, isToolLaunch, sourceOf, webAddressOf } from "./players.ts";
import { depthMax, escaped, tag } from "./tags.ts";
import { htmlWriter } from "./to-html.ts";

type Node = Element["children"][number];

const converted =
  /^(p|div|h[1-6]|b|strong|i|em|del|s|strike|ul|li|blockquote|center|section|article|header|footer|figure|figcaption|dl|dt|dd|address|label|small|big|bdi|nobr|wbr|html|body|o:p)$/;
const usualNames: Record<string, string> = { b: "strong", i: "em", s: "del", strike: "del" };
const embedded =
  /^(script|style|iframe|object|embed|applet|audio|video|svg|canvas|input|select|textarea|button|include|link|template)$/;
/** Styles that can carry meaning, as in "the red word". Fonts, sizes and spacing don't. */
const meaningfulStyle =
  /(?:^|;)\s*(color(?=\s*:(?!\s*(?:inherit|initial|black|#000(?:000)?\b)))|background-color(?=\s*:(?!\s*(?:inherit|initial|transparent|white|#fff(?:fff)?\b)))|white-space(?=\s*:\s*pre(?!-))|text-decoration(?=[^;]*(?:under|over|through))|font-weight(?=\s*:\s*(?:bold|[6-9]00))|font-style(?=\s*:\s*italic)|list-style-type|vertical-align(?=\s*:\s*su))/gi;
const hidingStyle = /display\s*:\s*none|visibility\s*:\s*hidden|(?:font-size|opacity)\s*:\s*0(?![.\d])/i;
const hidingClass = /(?:^|\s)(?:hidden|d-none|accesshide|sr-only|visually-hidden|screenreader-only)(?:\s|$)/;
const scriptSigns = { plain: "0123456789+-=()", sup: "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁼⁽⁾", sub: "₀₁₂₃₄₅₆₇₈₉₊₋₌₍₎" };

/** Markdown for HTML. What it can't hold goes into the notes of `reading`. */
export function fromHtml(html: string, reading: Reading): string {
  // The `<` in "x<y" starts no tag, and must not take the rest of the text with it.
  const { children } = parseDocument(html.replaceAll(/<(?!!)(?=[^<>"']*(?:<|$))/g, "&lt;"));
  requireShallow(children, 0);
  return reading.restore(markdownOf(children, reading));
}

function requireShallow(nodes: readonly Node[], depth: number): void {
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
  /<\/\w+>|<br ?\/?>|<img\s|&(?:[a-z]+|#\d+);/i.test(text);

function keepTex(text: string, reading: Reading): string {
  return text.replaceAll(new RegExp(texPattern, "g"), (typed) => reading.formula(texOf(typed)));
}

const emphasisTags = /<\/?(?:strong|em|del)>/g;
const toHtml = htmlWriter(() => "");

/** Markdown can't emphasize everything: `2*(x)*3` keeps its stars. So we look at the result. */
function markdownOf(nodes: readonly Node[], reading: Reading): string {
  const html = simplified(nodes, reading)
    .replaceAll(/((?:<br>\s*){1,9})((?:<\/(?:strong|em|del)>)+)/g, "$2$1")
    .replaceAll(/<\/(strong|em|del|code)><\1>/g, "");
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

function simplified(nodes: readonly Node[], reading: Reading): string {
  const htmlOf = (node: Node) =>
    "attribs" in node
      ? simplifiedElement(node, reading)
      : escaped(keepTex(DomUtils.textContent(node), reading));
  return nodes.map(htmlOf).join("");
}

function simplifiedElement(element: Element, reading: Reading): string {
  const { name, attribs, children } = element;
  const inner = () => simplified(children, reading);
  const { style = "", href = "" } = attribs;
  if ("hidden" in attribs || hidingStyle.test(style) || hidingClass.test(attribs.class ?? "")) {
    reading.note(`Hidden text is left out: "${excerpt(textOf(element))}"`);
    return "";
  }
  // Canvas repeats each formula for screen readers.
  if (attribs.class === "hidden-readable") return "";
  for (const [, property] of style.matchAll(meaningfulStyle))
    reading.note(`Formatting is removed: ${property}.`);
  if (attribs.color ?? attribs.bgcolor) reading.note("Formatting is removed: color.");
  if (/^\W*(symbol|wingdings)/i.test(attribs.face ?? style.split("font-family:")[1] ?? ""))
    reading.note("Signs from a symbol font appear as other letters.");
  if ("reversed" in attribs || (name === "li" && "value" in attribs))
    reading.note("A list may be numbered differently.");
  if (attribs.class === "multilang") reading.note("The text is shown in all of its languages.");
  // Text is escaped piece by piece, so a wrapper could hide that `[1]` and `(x)` make a link.
  if (/^(span|font)$/.test(name)) return inner();
  if (converted.test(name)) return tag(usualNames[name] ?? name, {}, inner());
  if (name === "object" && attribs.type?.startsWith("image/"))
    return reading.image(attribs.data ?? "", textOf(element));
  switch (name) {
    case "br":
    case "hr":
      return `<${name}>`;
    case "ol":
      if ((attribs.type ?? "1") !== "1") reading.note("A list has numbers instead of letters.");
      return tag(name, { start: attribs.start }, inner());
    case "ruby":
    case "rb":
      return inner();
    case "rp":
      return "";
    case "rt":
      reading.note("Readings are shown in parentheses, not above the text.");
      return `(${inner()})`;
    case "q":
      return `“${inner()}”`;
    case "cite":
    case "dfn":
    case "var":
      return tag("em", {}, inner());
    case "code":
    case "kbd":
    case "samp":
    case "tt":
    case "pre":
      return codeOf(element, reading);
    case "a":
      if (/^(https?|mailto):/i.test(href)) return tag("a", { href }, inner());
      if (href !== "") reading.note(`The link to ${excerpt(href)} is removed.`);
      return inner();
    case "img": {
      const tex =
        attribs["data-equation-content"] ??
        (attribs.class?.includes("equation_image") ? attribs.title : undefined);
      return tex
        ? reading.formula({ tex, isBlock: false })
        : reading.image(attribs.src ?? "", attribs.alt ?? "");
    }
    case "sub":
    case "sup": {
      const text = textOf(element).trim().replaceAll("−", "-");
      if (named(children, /^(?!(span|font|i|em|b|strong)$)/).length > 0 || texPattern.test(text))
        reading.note(`A subscript or superscript keeps only its plain text: "${excerpt(text)}"`);
      const signs = [...text].map((sign) => scriptSigns[name][scriptSigns.plain.indexOf(sign)]);
      if (!signs.includes(undefined)) return signs.join("");
      return reading.formula({
        tex: `{}${name === "sup" ? "^" : "_"}\\text{${text.replaceAll(/[{}%&#_]/g, "\\$&")}}`,
        isBlock: false,
      });
    }
    case "math":
      return reading.formula({ tex: texOfMath(element, reading), isBlock: attribs.display === "block" });
    case "table":
      return tableOf(element, reading);
    case "u":
    case "mark":
      reading.note("Underlined or highlighted text is shown in italics.");
      return tag("em", {}, inner());
  }
  if (!embedded.test(name)) {
    reading.note(`The element <${name}> is removed. Its text is kept.`);
    return inner();
  }
  const played = sourceOf(element)?.attribs;
  const source = played?.src || played?.data || attribs.href;
  if (source && isPlayer(element)) {
    const link = linkToPlayer(element, source, reading);
    if (link !== null) return link;
  }
  reading.note(`Embedded content is left out: <${name}>${source ? ` ${excerpt(source, 100)}` : ""}`);
  return "";
}

/** Null if no address is left that people could open. */
function linkToPlayer({ name, attribs }: Element, source: string, reading: Reading): string | null {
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

function textOf(node: Node): string {
  if (!("attribs" in node)) return DomUtils.textContent(node);
  return node.children.map(textOf).join("") + (/^(br|div|p)$/.test(node.name) ? "\n" : "");
}

const named = (nodes: Node[], names: RegExp) => DomUtils.findAll(({ name }) => names.test(name), nodes);

function codeOf(element: Element, reading: Reading): string {
  for (const { name } of named(element.children, /^(?!(code|span|br|div|p)$)/))
    reading.note(`The element <${name}> is removed from code.`);
  const code = textOf(element).replaceAll("\u00a0", " ").replace(/^\n/, "");
  if (element.name !== "pre" && !code.trim().includes("\n")) return tag("code", {}, escaped(code));
  const language = named(element.children, /^code$/)[0]?.attribs.class ?? element.attribs.class;
  // Empty lines are protected from the cleanup of empty paragraphs.
  return tag(
    "pre",
    {},
    tag("code", { class: language }, escaped(code.trimEnd().replaceAll(/^ *$/gm, () => reading.keep("")))),
  );
}

function texOfMath(math: Element, reading: Reading): string {
  const original = named(math.children, /^annotation$/).find(({ attribs }) =>
    /tex$/i.test(attribs.encoding ?? ""),
  );
  if (original !== undefined)
    return textOf(original)
      .trim()
      .replace(/^\\[[(](.*)\\[\])]$/s, "$1");
  if (
    named(math.children, /^(?!(m(i|n|o|row|text|frac|sqrt|root|sub|sup|subsup|space)|semantics)$)/).length > 0
  )
    reading.note("A complex formula is converted from MathML. Check how it looks.");
  return mathmlToLatex().convert(DomUtils.getOuterHTML(math, { encodeEntities: "utf8" }));
}

function tableOf(table: Element, reading: Reading): string {
  const rows: Element[][] = [];
  const captions: Node[] = [];
  const visit = (node: Node): void => {
    if (!("attribs" in node)) captions.push(node);
    else if (/^t[dh]$/.test(node.name) && rows.length > 0) rows.at(-1)?.push(node);
    else if (!/^(tr|thead|tbody|tfoot|caption|col|colgroup)$/.test(node.name)) captions.push(node);
    else {
      if (node.name === "tr") rows.push([]);
      node.children.forEach(visit);
    }
  };
  table.children.forEach(visit);
  const cellOf = (cell: Element) => {
    if (Number(cell.attribs.colspan) > 1 || Number(cell.attribs.rowspan) > 1)
      reading.note("Merged cells of a table are split. Check its columns.");
    cell.name = "div";
    const text = reading.restore(markdownOf([cell], reading));
    if (text.includes("\n")) reading.note("The lines in a table cell are joined.");
    return text.replaceAll(/\s+/g, " ").replaceAll("|", "\\|");
  };
  const width = Math.max(1, ...rows.map((cells) => cells.length));
  const lineOf = (cells: readonly string[]) =>
    `| ${Array.from({ length: width }, (_, at) => cells[at] ?? "").join(" | ")} |`;
  const lines = rows
    .map((cells) => lineOf(cells.map(cellOf)))
    .toSpliced(1, 0, lineOf(Array(width).fill("---")));
  return (
    tag("div", {}, simplified(captions, reading)) +
    (rows.length > 0 ? tag("p", {}, reading.keep(lines.join("\n"))) : "")
  );
}
