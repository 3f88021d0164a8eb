/** Web pages and chapters of books as a browser shows them: without what they hide, and with what their styles mean. */
import { DomUtils, parseDocument } from "htmlparser2";
import { hexColor, type Viewer, white } from "../visible/sight.ts";
import { cascade, type Page, type Style } from "./css-cascade.ts";
import { numberIn } from "./list-labels.ts";
import { childrenOf, type Xml } from "./xml.ts";

const listFormats: Style = {
  "lower-alpha": "a",
  "lower-latin": "a",
  "upper-alpha": "A",
  "upper-latin": "A",
  "lower-roman": "i",
  "upper-roman": "I",
};

/** Books are XML, where any element can close itself. */
export function parsePage(html: string): Page {
  return parseDocument(html, { recognizeSelfClosing: true });
}

/** The HTML that is left of a page, not yet cleaned. `sheets` are the style sheets that it links to. */
export function shownPage(page: Page, viewer: Viewer, sheets: readonly string[] = []): string {
  const styles = cascade(page, sheets);
  showScriptedParts(page, styles);
  function visit(parent: Page | Xml, background: string | null): void {
    parent.children = parent.children.flatMap((node): Page["children"] => {
      if (node.type === "comment") viewer.hidden.push(node.data);
      if (!("attribs" in node)) return [node];
      const style = styles.get(node) ?? {};
      const fill = [
        style["background-image"],
        style["background-color"],
        style.background,
        node.attribs.bgcolor,
      ].find((each) => each !== undefined && !/^(none|transparent)$/.test(each));
      const behind = fill === undefined ? background : colorOf(fill);
      const ink = colorOf(style.color ?? node.attribs.color ?? "");
      // Something inside may have its own color or size.
      const isSetInside = (property: string) =>
        DomUtils.existsOne((each) => styles.get(each)?.[property] !== undefined, node.children);
      if (
        isHidden(node, style) ||
        (isTiny(style, viewer) && !isSetInside("font-size")) ||
        (ink && behind && viewer.blendsIn(ink, behind) && !isSetInside("color"))
      ) {
        viewer.hidden.push(DomUtils.textContent(node));
        return [];
      }
      visit(node, behind);
      return spelledOut(node, style);
    });
  }
  visit(page, white);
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

function isHidden({ attribs }: Xml, style: Style): boolean {
  const fadesIn = (style.animation ?? style["animation-name"] ?? "none") !== "none";
  // That's how a gradient is drawn inside the characters.
  const isFilled = style["background-clip"] === "text";
  return (
    "hidden" in attribs ||
    style.display === "none" ||
    style.visibility === "hidden" ||
    (style.color === "transparent" && !isFilled) ||
    (Number(style.opacity) < 0.1 && !fadesIn) ||
    [style.left, style.top, style["text-indent"]].some((offset) => /^-\d{3}/.test(offset ?? ""))
  );
}

/** Null for other ways to write a color. */
function colorOf(value: string): string | null {
  const [, name, short, long, numbers] =
    /^(?:(white)$|#([\da-f]{3})$|#([\da-f]{6})$|rgb\((\d+,\d+,\d+)\))/.exec(
      value.toLowerCase().replaceAll(" ", ""),
    ) ?? [];
  if (numbers !== undefined) return hexColor(numbers.split(",").map(Number));
  return name === undefined ? (short?.replaceAll(/./g, "$&$&") ?? long ?? null) : white;
}

/** Turns styles into elements and labels, which survive cleaning. */
function spelledOut(element: Xml, style: Style): Xml[] {
  const tags = [
    /line-through/.test(`${style["text-decoration"]} ${style["text-decoration-line"]}`) && "s",
    style["vertical-align"] === "super" && "sup",
    style["vertical-align"] === "sub" && "sub",
  ];
  for (const tag of tags) {
    const [wrapper] = tag && tag !== element.name ? DomUtils.findAll(() => true, parsePage(`<${tag}/>`)) : [];
    if (wrapper === undefined) continue;
    wrapper.children = element.children;
    element.children = [wrapper];
  }
  if (element.name === "ol") {
    const format =
      listFormats[style["list-style-type"] ?? style["list-style"] ?? ""] ?? element.attribs.type ?? "1";
    const items = childrenOf(element, "li");
    const step = "reversed" in element.attribs ? -1 : 1;
    let number = Number(element.attribs.start ?? (step < 0 ? items.length : 1));
    for (const { attribs } of items) {
      number = Number(attribs.value ?? number) || 0;
      attribs["data-label"] = `${numberIn(format, number)}.`;
      number += step;
    }
  }
  // The page has no place for a caption inside a table.
  const captions = element.name === "table" ? childrenOf(element, "caption") : [];
  element.children = element.children.filter((child) => !captions.some((caption) => caption === child));
  return [...captions, element];
}
