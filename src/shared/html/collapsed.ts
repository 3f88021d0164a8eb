/**
 * Parts of a page that open with a click: `<details>`, accordions and tabs. No one sees them at first, and solutions are
 * hidden that way, so they are left out. But an FAQ or an accordion of topics is the content of its page.
 *
 * We tell them apart without knowing the language. The label of a topic says what is inside, so no other part has it, and
 * it's a question or one of a series. The label of a solution stands alone after its exercise, and is the same each time.
 */
import {
  elementsIn,
  type HtmlElement,
  type HtmlNode,
  hasClass,
  inlineStyle,
  isElement,
  named,
  type OnLoss,
  textOf,
} from "./tree.ts";

interface Collapsible {
  /** Without numbers and punctuation, so that "Solution 1" and "Solution 2 (b)" are the same. */
  readonly label: string;
  readonly isQuestion: boolean;
  /** A `<details>`, or the button of other parts. */
  readonly control: HtmlElement;
  readonly parts: readonly HtmlElement[];
}

/** The fewest collapsible parts in a row that count as an accordion. Two could just be a hint and a solution. */
const seriesMin = 3;
const opened = inlineStyle("display: block; visibility: visible; opacity: 1; height: auto; max-height: none");
/** The attribute of a label whose part was left out. */
export const emptiedMark = "data-emptied";

/**
 * Opens the parts that are the page's content, even if a style sheet collapses them, and empties the others if they are
 * closed. Their labels stay.
 */
export function resolveCollapsedParts(page: readonly HtmlNode[], onLoss: OnLoss): void {
  for (const element of elementsIn(page)) markDropdown(element);
  const all = seriesIn(page);
  const byLabel = Map.groupBy(all.flat(), ({ label }) => label);
  const isUnique = ({ label }: Collapsible) => byLabel.get(label)?.length === 1;
  for (const series of all) {
    const isAccordion = series.filter(isUnique).length >= seriesMin;
    for (const each of series) {
      if (isUnique(each) && (isAccordion || each.isQuestion)) open(each, onLoss);
      else if (isClosed(each)) empty(each, onLoss);
      // Buttons are left out later, so this one becomes a `span` to keep its label.
      if (each.control.name === "button") each.control.name = "span";
    }
  }
}

/** Sphinx and Jupyter Book only collapse these with a script. */
function markDropdown(box: HtmlElement): void {
  if (!hasClass(box, /^(?:dropdown|toggle)$/) || hasClass(box, /^toggle-shown$/)) return;
  const title = box.children.find(isElement);
  if (title && hasClass(title, /^admonition-title$/)) [box.name, title.name] = ["details", "summary"];
}

function isClosed({ control: { name, attribs }, parts }: Collapsible): boolean {
  if (name === "details") return !("open" in attribs);
  // An imported page comes without Bootstrap's style sheet.
  const isCollapsed = (part: HtmlElement) => hasClass(part, /^collapse$/) && !hasClass(part, /^(show|in)$/);
  return attribs["aria-expanded"] === "false" || parts.every(isCollapsed);
}

function open({ parts }: Collapsible, onLoss: OnLoss): void {
  onLoss("opened");
  for (const part of parts) {
    part.style = { ...part.style, ...opened };
    delete part.attribs.hidden;
  }
}

function empty({ control, parts }: Collapsible, onLoss: OnLoss): void {
  control.attribs[emptiedMark] = "";
  for (const part of control.name === "details" ? [control] : parts) {
    onLoss("collapsed", textOf(withoutLabel(part)));
    part.children = labelOf(part);
  }
}

/** The collapsible parts of a page, in groups that have no other text between them. */
function seriesIn(page: readonly HtmlNode[]): Collapsible[][] {
  const elements = elementsIn(page);
  const byId = new Map(elements.map((element) => [element.attribs.id, element]));
  const partsOf = (element: HtmlElement) => controlledIds(element).flatMap((id) => byId.get(id) ?? []);
  const controlled = new Set(elements.flatMap(partsOf));
  const all: Collapsible[][] = [];

  /** `series` is the group that the next collapsible part would join. Returns that group as it is after `nodes`. */
  function visit(nodes: readonly HtmlNode[], series: Collapsible[]): Collapsible[] {
    let current = series;
    for (const node of nodes) {
      if (!isElement(node) && /[\p{L}\p{N}]/u.test(node)) current = [];
      if (!isElement(node) || node.name === "script") continue;
      const isControl = node.name === "details" || partsOf(node).length > 0;
      if (isControl && current.push(collapsibleOf(node, partsOf(node))) === 1) all.push(current);
      if (isControl || controlled.has(node))
        visit(node.name === "details" ? withoutLabel(node) : node.children, []);
      else current = visit(node.children, current);
    }
    return current;
  }
  visit(page, []);
  return all;
}

const labelOf = ({ children }: HtmlElement) => named(children, /^summary$/).slice(0, 1);

function withoutLabel(details: HtmlElement): HtmlNode[] {
  const [label] = labelOf(details);
  return details.children.filter((child) => child !== label);
}

function collapsibleOf(control: HtmlElement, parts: readonly HtmlElement[]): Collapsible {
  const text = textOf(control.name === "details" ? labelOf(control) : [control]);
  const label = text.toLowerCase().replaceAll(/(?<!\p{L})(?:\p{Ll}|[ivx]{2,4})\)|[^\p{L}\p{M}]/gu, "");
  return { label, isQuestion: /[?？؟][^\p{L}?？؟]*$/u.test(text), control, parts };
}

/** What a button or a tab opens, by ARIA or as Bootstrap marks it. */
function controlledIds({ attribs }: HtmlElement): string[] {
  const toggles = "data-toggle" in attribs || "data-bs-toggle" in attribs || attribs.role === "tab";
  const target = attribs["data-bs-target"] ?? attribs["data-target"] ?? attribs.href ?? "";
  return attribs["aria-controls"]?.split(" ") ?? (toggles && target.startsWith("#") ? [target.slice(1)] : []);
}
