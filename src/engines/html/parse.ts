/** Parses HTML on the server, into the tree that the shared conversion in `shared/html` works on. */
import { DomUtils, parseDocument } from "htmlparser2";
import { type HtmlNode, inlineStyle, type Style } from "#shared/html/tree.ts";

export type Page = ReturnType<typeof parseDocument>;
export type ParsedElement = ReturnType<typeof DomUtils.findAll>[number];

/** Books are XML, where any element can close itself. */
export function parsePage(html: string): Page {
  return parseDocument(html, { recognizeSelfClosing: true });
}

/** Without `styles` from `cascade`, only `style` attributes count. */
export function treeOf(nodes: Page["children"], styles?: ReadonlyMap<ParsedElement, Style>): HtmlNode[] {
  return nodes.flatMap((node): HtmlNode | [] => {
    if (!("attribs" in node)) return DomUtils.textContent(node) || [];
    if (node.name === "style") return [];
    const style = { ...inlineStyle(node.attribs.style), ...styles?.get(node) };
    return { name: node.name, attribs: { ...node.attribs }, style, children: treeOf(node.children, styles) };
  });
}
