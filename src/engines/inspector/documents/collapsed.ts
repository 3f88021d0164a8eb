/**
 * Parts of a page that open with a click: `<details>`, accordions and tabs. No one sees them at first, and solutions are
 * hidden that way, so they are left out. But an FAQ or an accordion of topics is the content of its page.
 *
 * We tell them apart without knowing the language. The label of a topic says what is inside, so no other part has it, and
 * it's a question or one of a series. The label of a solution stands alone after its exercise, and is the same each time.
 */
import { DomUtils } from "htmlparser2";
import type { Page } from "./css-cascade.ts";
import { childOf, type Xml } from "./xml.ts";

interface Collapsible {
  /** Without numbers and punctuation, so that "Solution 1" and "Solution 2" are the same. */
  readonly label: string;
  readonly isQuestion: boolean;
  /** A `<details>`, or the button of other parts. */
  readonly control: Xml;
  readonly parts: readonly Xml[];
}

/** A hint and a solution make two. */
const seriesMin = 3;
const opened = "display: block; visibility: visible; opacity: 1; height: auto; max-height: none;";

/**
 * Opens the parts that are the page's content, even if a style sheet collapses them, and empties the others if they are
 * closed. Their labels stay. Returns the text that it removed.
 */
export function resolveCollapsedParts(page: Page): string[] {
  const all = seriesIn(page);
  const byLabel = Map.groupBy(all.flat(), ({ label }) => label);
  const isUnique = ({ label }: Collapsible) => byLabel.get(label)?.length === 1;
  return all.flatMap((series) => {
    const isAccordion = series.filter(isUnique).length >= seriesMin;
    return series.flatMap((each) => {
      if (!isUnique(each) || !(isAccordion || each.isQuestion)) return emptyIfClosed(each);
      for (const { attribs } of each.parts) attribs.style = opened + (attribs.style ?? "");
      return [];
    });
  });
}

function emptyIfClosed({ control, parts }: Collapsible): string[] {
  const isDetails = control.name === "details";
  if (isDetails ? "open" in control.attribs : control.attribs["aria-expanded"] !== "false") return [];
  const label = isDetails ? childOf(control, "summary") : undefined;
  return (isDetails ? [control] : parts).map((part) => {
    const removed = part.children.filter((child) => child !== label);
    part.children = label ? [label] : [];
    return DomUtils.textContent(removed);
  });
}

/** The collapsible parts of a page, in groups that have no other text between them. */
function seriesIn(page: Page): Collapsible[][] {
  const elements = DomUtils.findAll(() => true, page);
  const byId = new Map(elements.map((element) => [element.attribs.id, element]));
  const partsOf = (element: Xml) => controlledIds(element).flatMap((id) => byId.get(id) ?? []);
  const controlled = new Set(elements.flatMap(partsOf));
  const all: Collapsible[][] = [];

  /** `series` is the one that a part among `nodes` would continue. Returns the one that the next part would. */
  function visit(nodes: Page["children"], series: Collapsible[]): Collapsible[] {
    let current = series;
    for (const node of nodes) {
      if (node.type === "text" && /[\p{L}\p{N}]/u.test(node.data)) current = [];
      if (!("attribs" in node) || node.type !== "tag") continue;
      const isControl = node.name === "details" || partsOf(node).length > 0;
      if (isControl && current.push(collapsibleOf(node, partsOf(node))) === 1) all.push(current);
      if (isControl || controlled.has(node))
        visit(node.name === "details" ? withoutLabel(node) : node.children, []);
      else current = visit(node.children, current);
    }
    return current;
  }
  visit(page.children, []);
  return all;
}

const withoutLabel = ({ children }: Xml) =>
  children.filter((child) => !("name" in child && child.name === "summary"));

function collapsibleOf(control: Xml, parts: readonly Xml[]): Collapsible {
  const text = DomUtils.textContent(
    control.name === "details" ? (childOf(control, "summary") ?? []) : control,
  );
  const label = text.toLowerCase().replaceAll(/[^\p{L}\p{M}]/gu, "");
  return { label, isQuestion: /[?？؟][^\p{L}?？؟]*$/u.test(text), control, parts };
}

/** What a button or a tab opens, by ARIA or as Bootstrap marks it. */
function controlledIds({ attribs }: Xml): string[] {
  const toggles = "data-toggle" in attribs || "data-bs-toggle" in attribs || attribs.role === "tab";
  const target = attribs["data-bs-target"] ?? attribs["data-target"] ?? attribs.href ?? "";
  return attribs["aria-controls"]?.split(" ") ?? (toggles && target.startsWith("#") ? [target.slice(1)] : []);
}
