/** The cleaned HTML of a document. Its headings and pictures are numbered like the page numbers them. */
import { DomUtils, parseDocument } from "htmlparser2";
import { asCodeSpan, asMarkdown, type Block, between, rowBlocks } from "./blocks.ts";
import { type Element, texOf } from "./tex.ts";

type Node = Element["children"][number];

const isHeading = ({ name }: Element) => /^h[1-6]$/.test(name);
const isBlock = (element: Element) =>
  isHeading(element) || /^(p|pre|table|blockquote|[uo]l|li|hr)$/.test(element.name);
const oneLine = (text: string) => text.replace(/\s+/g, " ").trim();

/** The blocks of a document. In a presentation, each slide starts with a heading such as "3. Title". */
export function blocksOfHtml(html: string, isSlides: boolean): Iterable<Block> {
  const { children } = parseDocument(html);
  const numbered = (fits: (element: Element) => boolean) =>
    new Map(DomUtils.findAll(fits, children).map((element, at) => [element, at + 1]));
  const headings = numbered(isHeading);
  const pictures = numbered(({ name }) => name === "img");
  let place = "";

  function markdownOf(node: Node): string {
    if (!("attribs" in node)) return asMarkdown(DomUtils.textContent(node));
    if (node.name === "math") return between(node.attribs.display === "block" ? "$$" : "$", texOf(node));
    if (node.name === "code") return asCodeSpan(DomUtils.textContent(node));
    if (node.name === "img")
      return ` ![${asMarkdown(node.attribs.alt ?? "")}](image:document-${pictures.get(node)}) `;
    const inner = node.children.map(markdownOf).join("");
    if (node.name === "strong") return between("**", inner);
    // Otherwise 10² would become 102. Marks of footnotes are links.
    if (node.name === "sup" && !node.children.some((child) => "attribs" in child && child.name === "a"))
      return `^${inner}`;
    return isBlock(node) || /^(br|t[dh])$/.test(node.name) ? ` ${inner} ` : inner;
  }

  function* blocksIn(nodes: readonly Node[]): Generator<Block> {
    let text = "";
    for (const node of [...nodes, null]) {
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
      yield { kind: "code", place, language: "", code: DomUtils.textContent(element) };
    else if (element.name === "table") yield* rowBlocks(rowsOf(element));
    else if (element.name === "ul" || element.name === "ol") yield* itemsOf(element);
    else yield* blocksIn(element.children);
  }

  function headingOf(element: Element): Block {
    const title = oneLine(DomUtils.textContent(element));
    const slide = isSlides && element.name === "h2" ? /^(\d+)\. ?(.*)/.exec(title) : null;
    if (slide !== null) place = `slide=${slide[1]}`;
    if (!isSlides) place = `heading=${headings.get(element)}`;
    return { kind: "heading", place, level: slide ? 0 : Number(element.name[1]), title: slide?.[2] ?? title };
  }

  function rowsOf(element: Element): { place: string; cells: string[] }[] {
    const inside = element.children.filter((child) => "attribs" in child);
    return element.name === "tr" ? [{ place, cells: inside.map(markdownOf) }] : inside.flatMap(rowsOf);
  }

  function* itemsOf(list: Element): Generator<Block> {
    let number = Number(list.attribs.start) || 1;
    for (const item of list.children) {
      const [first, ...rest] = blocksIn([item]);
      if (first === undefined) continue;
      const bullet = list.name === "ol" ? `${number++}.` : "-";
      yield first.kind === "text" ? { ...first, markdown: `${bullet} ${first.markdown}` } : first;
      yield* rest;
    }
  }

  return blocksIn(children);
}
