/** The cleaned HTML of a document. Its headings and pictures are numbered like the page numbers them. */
import { DomUtils, parseDocument } from "htmlparser2";
import { formulaMarkdown } from "#shared/html/formulas.ts";
import { texOf } from "#shared/html/tex.ts";
import { asSlide } from "#shared/place-address.ts";
import { plainInlineText } from "#shared/text/plain-text.ts";
import { type ParsedElement as Element, treeOf } from "../../html/parse.ts";
import type { ReadHtml } from "../documents/read-document.ts";
import { asCodeSpan, asMarkdown, type Block, between, namedCells, rowBlocks } from "./blocks.ts";
import { asScript, asStruck } from "./formatting.ts";
import { gridOf, isFrame } from "./html-tables.ts";

type Node = Element["children"][number];

const isHeading = ({ name }: Element) => /^h[1-6]$/.test(name);
const isBlock = (element: Element) =>
  isHeading(element) || /^(p|pre|table|blockquote|[uo]l|li|hr)$/.test(element.name);
const isCell = ({ name }: Element) => name === "td" || name === "th";
const oneLine = (text: string) => text.replace(/\s+/g, " ").trim();

/** The blocks of a document. */
export function blocksOfHtml(html: string, deck?: ReadHtml["deck"]): Iterable<Block> {
  const { children } = parseDocument(html);
  const numbered = (fits: (element: Element) => boolean) =>
    new Map(DomUtils.findAll(fits, children).map((element, at) => [element, at + 1]));
  const headings = numbered(isHeading);
  const pictures = numbered(({ name }) => name === "img");
  let place = "";

  function markdownOf(node: Node): string {
    if (!("attribs" in node)) return asMarkdown(DomUtils.textContent(node));
    if (node.name === "math")
      return formulaMarkdown(
        node.attribs["data-tex"] ?? treeOf([node]).map(texOf).join(""),
        node.attribs.display === "block",
      );
    if (node.name === "code") return asCodeSpan(DomUtils.textContent(node));
    if (node.name === "img")
      return ` ![${asMarkdown(node.attribs.alt ?? "")}](image:document-${pictures.get(node)}) `;
    if (node.name === "a" && /^#document-(foot|end)note-ref/.test(node.attribs.href ?? "")) return "";
    if (node.name === "table" && !isFrame(node)) return ` ${innerTable(node)} `;
    const inner = joinedRuns(node.children).map(markdownOf).join("");
    if (node.attribs["data-label"]) return ` ${asMarkdown(node.attribs["data-label"])} ${inner} `;
    if (node.name === "strong") return between("**", inner);
    if (node.name === "em" && isItalicTerm(node, inner)) return between("*", inner);
    if (node.name === "s") return asStruck(inner);
    // Otherwise 10² would become 102. Word's footnotes have their marks in brackets.
    if ((node.name === "sup" || node.name === "sub") && !/^\\\[.*\\\]$/.test(inner))
      return asScript(node.name, inner.replaceAll("**", ""));
    return isBlock(node) || isCell(node) || node.name === "br" ? ` ${inner} ` : inner;
  }

  /** A table in a cell has to fit one line, so each value gets the name of its column. */
  function innerTable(table: Element): string {
    const rows = rowBlocks(gridOf(table, markdownOf).map((cells) => ({ place, cells })));
    return Array.from(rows, (row) => {
      if (row.kind !== "row") return row.kind === "text" ? row.markdown : "";
      return `(${namedCells(row.head, row.cells).join(", ")})`;
    }).join(" ");
  }

  function* blocksIn(nodes: readonly Node[]): Generator<Block> {
    let text = "";
    for (const node of [...joinedRuns(nodes), null]) {
      if (node !== null && !("attribs" in node && DomUtils.existsOne(isBlock, [node]))) {
        text += markdownOf(node);
        continue;
      }
      // Editors often split a bold word into several runs.
      if (text.trim() !== "") yield { kind: "text", place, markdown: oneLine(text).replaceAll("****", "") };
      text = "";
      if (node !== null && "attribs" in node) yield* blocksOf(node);
    }
  }

  function* blocksOf(element: Element): Generator<Block> {
    if (isHeading(element)) yield headingOf(element);
    else if (element.name === "pre")
      yield {
        kind: "code",
        place,
        language: element.attribs["data-language"] ?? "",
        code: codeIn(element),
      };
    else if (element.name === "table" && !isFrame(element))
      yield* rowBlocks(gridOf(element, markdownOf).map((cells) => ({ place, cells })));
    else if (element.name === "ul" || element.name === "ol") yield* itemsOf(element);
    else yield* blocksIn(element.children);
  }

  function headingOf(element: Element): Block {
    const title = oneLine(plainInlineText(markdownOf(element)));
    const slide = deck === "presentation" && element.name === "h2" ? /^(\d+)\. ?(.*)/.exec(title) : null;
    if (slide !== null) place = `slide=${slide[1]}`;
    if (deck !== "presentation") place = `heading=${headings.get(element)}`;
    if (deck === "web") place = asSlide(place);
    return { kind: "heading", place, level: slide ? 0 : Number(element.name[1]), title: slide?.[2] ?? title };
  }

  function* itemsOf(list: Element): Generator<Block> {
    const isNested = list.parent !== null && "name" in list.parent && list.parent.name === "li";
    let number = Number(list.attribs.start) || 1;
    for (const item of list.children) {
      const [first, ...rest] = blocksIn("attribs" in item && item.name === "li" ? item.children : [item]);
      if (first === undefined) continue;
      const hasText = first.kind === "text" && !("attribs" in item && startsWithList(item));
      const counted = list.name === "ol" ? `${number++}.` : "";
      const label = ("attribs" in item ? item.attribs["data-label"] : undefined) ?? counted;
      // Markdown only has plain numbers, and would count a list inside a list on with the outer one.
      const isPlain = /^\d{1,9}[.)]$/.test(label) && !isNested;
      const bullet = isPlain ? label : `- ${asMarkdown(label).replace(/(?<=^\d+)[.)]$/, "\\$&")}`.trim();
      yield hasText ? { ...first, markdown: `${bullet} ${first.markdown}` } : first;
      yield* rest;
    }
  }

  return blocksIn(children);
}

function startsWithList(item: Element): boolean {
  const first = item.children.find(
    (child) => "attribs" in child || DomUtils.textContent(child).trim() !== "",
  );
  return first !== undefined && "attribs" in first && /^[uo]l$/.test(first.name);
}

/** Editors split an exponent or a struck phrase into several runs. */
function joinedRuns(nodes: readonly Node[]): Node[] {
  const joined: Node[] = [];
  for (const node of nodes) {
    const last = joined.at(-1);
    const isSame = last && "attribs" in last && "attribs" in node && last.name === node.name;
    if (isSame && /^(s|su[bp]|strong)$/.test(node.name)) last.children.push(...node.children.splice(0));
    else joined.push(node);
  }
  return joined;
}

function codeIn(node: Node): string {
  if (!("attribs" in node)) return DomUtils.textContent(node);
  return node.name === "br" ? "\n" : node.children.map(codeIn).join("");
}

/** Authors introduce terms in italics. Variables, parts of words and whole sentences say nothing by being italic. */
function isItalicTerm({ prev, next }: Element, text: string): boolean {
  const [before, after] = [prev, next].map((node) => (node === null ? "" : DomUtils.textContent(node)));
  return (
    /^\p{L}[\p{L} -]{2,40}$/u.test(text) && /(?:^|\s)$/.test(before ?? "") && /^[\s.,:;)]/.test(after ?? "")
  );
}
