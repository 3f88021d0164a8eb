/** Web pages and chapters of books as a browser shows them: without what they hide, and with what their styles mean. */
import { DomUtils, parseDocument } from "htmlparser2";
import { hexColor, type Viewer, white } from "../visible/sight.ts";
import { resolveCollapsedParts } from "./collapsed.ts";
import { cascade, type Page, type Style } from "./css-cascade.ts";
import { spelledOut } from "./page-formatting.ts";
import type { Xml } from "./xml.ts";

/** Books are XML, where any element can close itself. */
export function parsePage(html: string): Page {
  return parseDocument(html, { recognizeSelfClosing: true });
}

/** The HTML that is left of a page, not yet cleaned. `sheets` are the style sheets that it links to. */
export function shownPage(page: Page, viewer: Viewer, sheets: readonly string[] = []): string {
  viewer.hidden.push(...resolveCollapsedParts(page));
  const styles = cascade(page, sheets);
  showScriptedParts(page, styles);
  function visit(parent: Page | Xml, background: string | null, outerInk: string | null): void {
    parent.children = parent.children.flatMap((node): Page["children"] => {
      if (node.type === "comment") viewer.hidden.push(node.data);
      if (!("attribs" in node)) return [node];
      const style = styles.get(node) ?? {};
      const fills = [
        style["background-image"],
        style["background-color"],
        style.background,
        node.attribs.bgcolor,
      ].filter((each) => each !== undefined && !/^(none|transparent)$/.test(each));
      // We don't follow which of several properties wins.
      const behind =
        fills.length === 0 ? background : new Set(fills).size > 1 ? null : colorOf(fills[0] ?? "");
      const color = style.color ?? node.attribs.color;
      const ink = color === undefined && node.name !== "a" ? outerInk : colorOf(color ?? "");
      const blendsIn =
        (color !== undefined || fills.length > 0) && ink && behind && viewer.blendsIn(ink, behind);
      // Something inside may have its own colors or size.
      const isSetInside = (...properties: string[]) =>
        DomUtils.existsOne(
          (each) => properties.some((name) => styles.get(each)?.[name] !== undefined),
          node.children,
        );
      if (
        isHidden(node, style) ||
        (isTiny(style, viewer) && !isSetInside("font-size")) ||
        (blendsIn && !isSetInside("color", "background", "background-color"))
      ) {
        viewer.hidden.push(DomUtils.textContent(node));
        return [];
      }
      visit(node, behind, ink);
      return spelledOut(node, style);
    });
  }
  visit(page, white, null);
  return DomUtils.getOuterHTML(page, { encodeEntities: "utf8" });
}

/** Slide shows, tabs and apps hide most of a page until a script shows it. Those parts count as shown. */
function showScriptedParts(page: Page, styles: Map<Xml, Style>): void {
  if (DomUtils.getElementsByTagName("script", page).length === 0) return;
  const isUndisplayed = (element: Xml) =>
    styles.get(element)?.display === "none" && !/display/i.test(element.attribs.style ?? "");
  const classesOf = ({ attribs }: Xml) => new Set(attribs.class?.match(/\S+/g));
  // Slides follow each other, while solutions alternate with their exercises.
  const isInSeries = (element: Xml) =>
    [DomUtils.prevElementSibling(element), DomUtils.nextElementSibling(element)].some(
      (next) =>
        next?.name === element.name &&
        (isUndisplayed(next) || !classesOf(next).isDisjointFrom(classesOf(element))),
    );
  const total = DomUtils.innerText(page.children).length;
  const shareOf = (elements: Xml[]) =>
    DomUtils.innerText(DomUtils.removeSubsets([...elements])).length / total;
  const hidden = [...styles.keys()].filter(isUndisplayed);
  const parts = shareOf(hidden) > 0.9 ? hidden : hidden.filter(isInSeries);
  if (shareOf(parts) > 0.5) for (const element of parts) styles.delete(element);
}

function isTiny(style: Style, viewer: Viewer): boolean {
  const [, size, unit] = /^([\d.]+)(\D*)$/.exec(style["font-size"] ?? "") ?? [];
  return Number(size) < (unit === "px" || unit === "pt" ? viewer.fontSizeMin : 0.1);
}

function isHidden({ name, attribs }: Xml, style: Style): boolean {
  const fadesIn = (style.animation ?? style["animation-name"] ?? "none") !== "none";
  // That's how a gradient is drawn inside the characters.
  const isFilled = style["background-clip"] === "text";
  const isFlat = [style.height, style["max-height"]].some((height) => /^0[a-z]*$/.test(height ?? ""));
  return (
    "hidden" in attribs ||
    (name === "dialog" && !("open" in attribs)) ||
    (isFlat && [style.overflow, style["overflow-y"]].includes("hidden")) ||
    style.display === "none" ||
    /^(hidden|collapse)$/.test(style.visibility ?? "") ||
    (/^(?:transparent|rgba\(.*, ?0\))$/.test(style.color ?? "") && !isFilled) ||
    (Number(style.opacity) < 0.1 && !fadesIn) ||
    [style.left, style.top, style["text-indent"]].some((offset) => /^-\d{3}/.test(offset ?? ""))
  );
}

/** Null for other ways to write a color. */
function colorOf(value: string): string | null {
  const [, name, short, long, numbers] =
    /^(?:(white|black)$|#([\da-f]{3})$|#([\da-f]{6})$|rgb\((\d+,\d+,\d+)\))/.exec(
      value.toLowerCase().replaceAll(" ", ""),
    ) ?? [];
  if (numbers !== undefined) return hexColor(numbers.split(",").map(Number));
  if (name !== undefined) return name === "white" ? white : "000000";
  return short?.replaceAll(/./g, "$&$&") ?? long ?? null;
}
