/** Web pages and chapters of books as a browser shows them: without what they hide, and with what their styles mean. */
import { selectAll } from "css-select";
import { DomUtils, parseDocument } from "htmlparser2";
import { type Declaration, parse } from "postcss";
import { hexColor, type Viewer, white } from "../visible/sight.ts";
import { numberIn } from "./list-labels.ts";
import { childrenOf, type Xml } from "./xml.ts";

type Page = ReturnType<typeof parseDocument>;
type Style = Readonly<Record<string, string>>;

const relevant =
  /^(?:display|visibility|opacity|color|font-size|left|top|text-indent|background.*|vertical-align|text-decoration.*|list-style.*)$/;
/** Each rule looks at the whole page. */
const rulesMax = 2_000;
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
  const styles = stylesIn(page, sheets);
  function visit(parent: Page | Xml, background: string | null): void {
    parent.children = parent.children.flatMap((node): Page["children"] => {
      if (node.type === "comment") viewer.hidden.push(node.data);
      if (!("attribs" in node)) return [node];
      const style = styles.get(node) ?? {};
      const fill =
        style["background-image"] ?? style["background-color"] ?? style.background ?? node.attribs.bgcolor;
      const behind = fill === undefined || /^(none|transparent)$/.test(fill) ? background : colorOf(fill);
      const ink = colorOf(style.color ?? node.attribs.color ?? "");
      // Something inside may have its own color.
      const isRecolored = () =>
        DomUtils.existsOne((each) => styles.get(each)?.color !== undefined, node.children);
      if (
        isHidden(node, style, viewer) ||
        (ink && behind && viewer.blendsIn(ink, behind) && !isRecolored())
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

/** Later rules win, whatever their selectors. */
function stylesIn(page: Page, linked: readonly string[]): Map<Xml, Style> {
  const styles = new Map<Xml, Style>();
  const add = (element: Xml, declarations: readonly Declaration[]) => {
    const entries = declarations.map(({ prop, value }) => [prop.toLowerCase(), value.toLowerCase().trim()]);
    styles.set(element, { ...styles.get(element), ...Object.fromEntries(entries) });
  };
  const sheets = [...linked, ...DomUtils.getElementsByTagName("style", page).map(DomUtils.textContent)];
  const rules = sheets.flatMap(nodesOf).filter((node) => node.type === "rule");
  for (const rule of rules.slice(0, rulesMax)) {
    const declarations = rule.nodes
      .filter((node) => node.type === "decl")
      .filter(({ prop }) => relevant.test(prop));
    for (const selector of declarations.length > 0 ? rule.selectors : [])
      for (const element of matchesOf(selector, page)) add(element, declarations);
  }
  // Slide shows and tabs hide nearly everything, until a script shows it.
  const lengthOf = (elements: readonly Xml[]) => DomUtils.innerText([...elements]).length;
  const hidden = [...styles].filter(([, style]) => style.display === "none").map(([element]) => element);
  const hasScripts = DomUtils.getElementsByTagName("script", page).length > 0;
  if (hasScripts && lengthOf(hidden) > DomUtils.innerText(page).length / 2) styles.clear();
  for (const element of DomUtils.findAll(({ attribs }) => "style" in attribs, page))
    add(
      element,
      nodesOf(element.attribs.style ?? "").filter((node) => node.type === "decl"),
    );
  return styles;
}

/** Browsers skip what they don't understand too. */
function nodesOf(css: string) {
  try {
    return parse(css, { map: false }).nodes;
  } catch {
    return [];
  }
}

function matchesOf(selector: string, page: Page): Xml[] {
  try {
    return selectAll<Page["children"][number], Xml>(selector, page);
  } catch {
    return [];
  }
}

function isHidden({ attribs }: Xml, style: Style, viewer: Viewer): boolean {
  const [, size, unit] = /^([\d.]+)(\D*)$/.exec(style["font-size"] ?? "") ?? [];
  return (
    "hidden" in attribs ||
    style.display === "none" ||
    style.visibility === "hidden" ||
    style.color === "transparent" ||
    Number(style.opacity) < 0.1 ||
    Number(size) < (unit === "px" || unit === "pt" ? viewer.fontSizeMin : 0.1) ||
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
