/** Gives each numbered item the label that a browser or Word shows, because texts refer to "part b)". */
import { numberIn } from "./list-labels.ts";
import {
  elementsIn,
  type HtmlElement,
  type HtmlNode,
  hasClass,
  isElement,
  named,
  newElement,
  textOf,
  withRuns,
} from "./tree.ts";

/** The first label of each of CSS's ways to count. */
const firstLabels = new Map(
  Object.entries({
    decimal: "1",
    "decimal-leading-zero": "01",
    "lower-alpha": "a",
    "lower-latin": "a",
    "upper-alpha": "A",
    "upper-latin": "A",
    "lower-roman": "i",
    "upper-roman": "I",
    "lower-greek": "α",
    "arabic-indic": "١",
    hebrew: "א",
    devanagari: "१",
    thai: "๑",
    hangul: "가",
    katakana: "ア",
    "cjk-ideographic": "一",
  }),
);

/** Puts the labels into `data-label`, and makes real lists and titles of Word's paragraphs. */
export function withLabeledLists(nodes: readonly HtmlNode[]): HtmlNode[] {
  for (const element of nodes.filter(isElement)) {
    element.children = withLabeledLists(element.children);
    if (hasClass(element, /^MsoTitle$/)) element.name = "h1";
    if (!/^[uo]l$/.test(element.name)) continue;
    nestInItems(element);
    label(element);
  }
  return withRuns(nodes, (element) => wordLevelOf(element) > 0, wordLists);
}

/** Google Docs puts an inner list after its item. */
function nestInItems(list: HtmlElement): void {
  let item: HtmlElement | undefined;
  list.children = list.children.filter((child) => {
    if (isElement(child) && child.name === "li") item = child;
    if (item === undefined || named([child], /^[uo]l$/).length === 0) return true;
    item.children.push(child);
    return false;
  });
}

function label(list: HtmlElement): void {
  const items = named(list.children, /^li$/);
  const step = "reversed" in list.attribs ? -1 : 1;
  let number = Number(list.attribs.start ?? (step < 0 ? items.length : 1));
  for (const item of items) {
    number = Number(item.attribs.value ?? number) || 0;
    const format = formatOf(item) ?? formatOf(list) ?? (list.name === "ol" ? "1" : null);
    if (format !== null) item.attribs["data-label"] = `${numberIn(format, number)}.`;
    number += step;
  }
}

function formatOf({ style, attribs }: HtmlElement): string | undefined {
  const names = `${style["list-style-type"]} ${style["list-style"]}`.split(" ");
  return names.map((name) => firstLabels.get(name)).find(Boolean) ?? /^[1ai]$/i.exec(attribs.type ?? "")?.[0];
}

/** Word's lists are paragraphs with a level in their style, and their bullet or number as text. */
const wordLevelOf = ({ name, style }: HtmlElement) =>
  name === "p" ? Number(/level(\d)/.exec(style["mso-list"] ?? "")?.[1] ?? 0) : 0;

function wordLists(paragraphs: readonly HtmlElement[]): HtmlNode[] {
  const top: HtmlNode[] = [];
  let open: { level: number; item: HtmlElement }[] = [];
  for (const paragraph of paragraphs) {
    const marker = elementsIn(paragraph.children).find(({ style }) => style["mso-list"] === "ignore");
    const text = textOf(marker?.children.splice(0) ?? []).trim();
    // A single letter is a bullet in a symbol font.
    const name = /\p{N}|\p{L}\S/u.test(text) ? "ol" : "ul";
    const item = newElement("li", paragraph.children, name === "ol" ? { "data-label": text } : {});
    const level = wordLevelOf(paragraph);
    open = open.filter((outer) => outer.level < level);
    const siblings = open.at(-1)?.item.children ?? top;
    const list = siblings.at(-1);
    if (isElement(list) && list.name === name) list.children.push(item);
    else siblings.push(newElement(name, [item]));
    open.push({ level, item });
  }
  return top;
}
