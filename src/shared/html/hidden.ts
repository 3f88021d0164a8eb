/** Leaves out what a browser wouldn't show. */
import { hexColor, type Legibility, white } from "./legibility.ts";
import {
  classesOf,
  elementsIn,
  type HtmlElement,
  type HtmlNode,
  isElement,
  named,
  type OnLoss,
  type Style,
  textOf,
} from "./tree.ts";

/** Changes the elements of `page`, and returns those that are left. */
export function withoutHiddenParts(
  page: readonly HtmlNode[],
  legibility: Legibility,
  onLoss: OnLoss,
): HtmlNode[] {
  showScriptedParts(page);
  function isShown(node: HtmlNode, background: string | null, outerInk: string | null): boolean {
    if (!isElement(node)) return true;
    const { style } = node;
    const fills = [
      style["background-image"],
      style["background-color"],
      style.background,
      node.attribs.bgcolor,
    ].filter((each) => each !== undefined && !/^(none|transparent)$/.test(each));
    // If several properties set different backgrounds, we don't work out which one wins, and treat the background as unknown.
    const behind = fills.length === 0 ? background : new Set(fills).size > 1 ? null : colorOf(fills[0] ?? "");
    const color = style.color ?? node.attribs.color;
    const ink = color === undefined && node.name !== "a" ? outerInk : colorOf(color ?? "");
    const blendsIn =
      (color !== undefined || fills.length > 0) && ink && behind && legibility.blendsIn(ink, behind);
    // Something inside may have its own colors or size.
    const isSetInside = (...properties: string[]) =>
      elementsIn(node.children).some((each) => properties.some((name) => name in each.style));
    if (
      isHidden(node) ||
      (isTiny(style, legibility) && !isSetInside("font-size")) ||
      (blendsIn && !isSetInside("color", "background", "background-color"))
    ) {
      if (node.children.length > 0 || node.name === "img") onLoss("hidden", textOf([node]));
      node.children = [];
      // An invisible cell keeps its place, or the next ones would move to other columns.
      return /^t[dh]$/.test(node.name) && style.display !== "none" && !("hidden" in node.attribs);
    }
    node.children = node.children.filter((child) => isShown(child, behind, ink));
    return true;
  }
  return page.filter((node) => isShown(node, white, null));
}

/** Slide shows, tabs and apps hide most of a page until a script shows it. Those parts count as shown. */
function showScriptedParts(page: readonly HtmlNode[]): void {
  const elements = elementsIn(page);
  if (named(elements, /^script$/).length === 0) return;
  const isUndisplayed = ({ style, attribs }: HtmlElement) =>
    style.display === "none" && !/display/i.test(attribs.style ?? "");
  // Slides follow each other, while solutions alternate with their exercises.
  const isInSeries = (element: HtmlElement, at: number, siblings: readonly HtmlElement[]) =>
    isUndisplayed(element) &&
    [siblings[at - 1], siblings[at + 1]].some(
      (next) =>
        next?.name === element.name &&
        (isUndisplayed(next) || classesOf(next).some((name) => classesOf(element).includes(name))),
    );
  const total = textOf(page).length;
  function shareOf(parts: readonly HtmlElement[]): number {
    const inner = new Set(elementsIn(parts.flatMap(({ children }) => children)));
    return textOf(parts.filter((part) => !inner.has(part))).length / total;
  }
  const hidden = elements.filter(isUndisplayed);
  const families = [page, ...elements.map(({ children }) => children)];
  const parts =
    shareOf(hidden) > 0.9 ? hidden : families.flatMap((nodes) => nodes.filter(isElement).filter(isInSeries));
  if (shareOf(parts) > 0.5) for (const element of parts) element.style = {};
}

function isTiny(style: Style, legibility: Legibility): boolean {
  const [, size, unit] = /^([\d.]+)(\D*)$/.exec(style["font-size"] ?? "") ?? [];
  return Number(size) < (unit === "px" || unit === "pt" ? legibility.fontSizeMin : 0.1);
}

function isHidden({ name, attribs, style }: HtmlElement): boolean {
  const fadesIn = (style.animation ?? style["animation-name"] ?? "none") !== "none";
  // Pages draw a gradient inside characters by making them transparent and clipping the background to them.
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

/** A CSS color as six hexadecimal digits. Null for notations that we don't read. */
function colorOf(value: string): string | null {
  const [, name, short, long, numbers] =
    /^(?:(white|black)$|#([\da-f]{3})$|#([\da-f]{6})$|rgb\((\d+,\d+,\d+)\))/.exec(
      value.toLowerCase().replaceAll(" ", ""),
    ) ?? [];
  if (numbers !== undefined) return hexColor(numbers.split(",").map(Number));
  if (name !== undefined) return name === "white" ? white : "000000";
  return short?.replaceAll(/./g, "$&$&") ?? long ?? null;
}
