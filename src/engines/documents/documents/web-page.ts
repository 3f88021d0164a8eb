/** Uploaded web pages, chapters of books and cells of notebooks, as HTML for our own pages. */
import { DomUtils } from "htmlparser2";
import temml from "temml";
import { convertHtml } from "#shared/html/convert.ts";
import { isLostFormula } from "#shared/html/formulas.ts";
import type { Viewer } from "#shared/html/legibility.ts";
import {
  elementsIn,
  escaped,
  type HtmlNode,
  htmlOf,
  isEmbedded,
  newElement,
  textOf,
} from "#shared/html/tree.ts";
import { cascade } from "../../html/css-cascade.ts";
import { type Page, parsePage, treeOf } from "../../html/parse.ts";
import { inFont } from "../passages/formatting.ts";
import { cleaned } from "./html.ts";
import { noteOf } from "./objects.ts";

/** The safe HTML that is left of a page. `sheets` are the style sheets that it links to. */
export function shownPage(page: Page, viewer: Viewer, sheets: readonly string[] = []): string {
  // HTML comments count as hidden text, except Word's conditional comments, such as `[endif]`.
  for (const node of DomUtils.filter(({ type }) => type === "comment", page))
    if ("data" in node && !/^\[(?:if !\w+|endif)\]$/.test(node.data)) viewer.hidden.push(node.data);
  const nodes = convertHtml(treeOf(page.children, cascade(page, sheets)), {
    legibility: viewer,
    inFont,
    onLoss: (_loss, text) => text && viewer.hidden.push(text),
  });
  for (const element of elementsIn(nodes)) {
    const display = element.attribs["data-formula"];
    if (display !== undefined) element.children = drawn(textOf([element]), display === "block");
    else if (isLostFormula(element)) element.children = [noteOf("formula")];
    else if (isEmbedded(element)) Object.assign(element, newElement("p", [noteOf("embedded file")]));
  }
  return cleaned(htmlOf(nodes));
}

/** A formula with a mistake appears as it was typed. */
function drawn(tex: string, displayMode: boolean): HtmlNode[] {
  try {
    const mathml = temml
      .renderToString(tex, { displayMode, throwOnError: true })
      .replace("<math", () => `<math data-tex="${escaped(tex)}" alttext="${escaped(tex)}"`);
    return treeOf(parsePage(mathml).children);
  } catch {
    return [newElement("code", [tex])];
  }
}
