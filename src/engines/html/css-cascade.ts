/** Which styles each element of a page gets on a wide screen (CSS Cascading and Inheritance Level 5, §6). */
import { selectAll } from "css-select";
import { DomUtils } from "htmlparser2";
import { type ChildNode, type Declaration, parse, type Rule } from "postcss";
import type { Style } from "#shared/html/tree.ts";
import type { Page, ParsedElement } from "./parse.ts";

const relevant =
  /^(?:display|visibility|opacity|color|font-size|font-family|font-weight|font-style|white-space|user-select|position|height|max-height|overflow|overflow-y|left|top|text-indent|background.*|vertical-align|text-decoration.*|list-style.*|animation|animation-name)$/i;
/** The most selectors that are applied to a page, because each one has to search the whole page. */
const selectorsMax = 2_000;
const screenWidthPx = 1_280;
/** What decides between two declarations, from the weakest up. All of them outweigh specificity. */
const weights = { outsideLayers: 1e7, inline: 1e8, important: 1e9 };

/** `linked` are the style sheets that the page links to. They count as coming before its own. */
export function cascade(page: Page, linked: readonly string[]): Map<ParsedElement, Style> {
  const winners = new Map<ParsedElement, Map<string, { value: string; weight: number }>>();
  function add(element: ParsedElement, declarations: readonly Declaration[], base: number): void {
    const style = winners.get(element) ?? new Map();
    winners.set(element, style);
    for (const { prop, value, important } of declarations) {
      const [name, weight] = [prop.toLowerCase(), base + (important ? weights.important : 0)];
      if (weight >= (style.get(name)?.weight ?? 0))
        style.set(name, { value: value.toLowerCase().trim(), weight });
    }
  }
  const own = DomUtils.getElementsByTagName("style", page)
    .filter(({ attribs }) => fitsScreen(attribs.media))
    .map(DomUtils.textContent);
  const elements = DomUtils.findAll(() => true, page);
  const names = new Set(elements.flatMap(({ attribs }) => `${attribs.class} ${attribs.id}`.split(/\s+/)));
  let selectorsLeft = selectorsMax;
  for (const { rule, weight } of rulesIn([...linked, ...own].flatMap(nodesOf), weights.outsideLayers)) {
    const declarations = declarationsIn(rule.nodes);
    for (const selector of declarations.length > 0 ? rule.selectors : [])
      if (mayMatch(selector, names) && selectorsLeft-- > 0)
        for (const element of matchesOf(selector, page))
          add(element, declarations, weight + specificity(selector));
  }
  for (const element of elements)
    if (element.attribs.style) add(element, declarationsIn(nodesOf(element.attribs.style)), weights.inline);
  return new Map(
    [...winners].map(([element, style]) => [
      element,
      Object.fromEntries([...style].map(([name, { value }]) => [name, value])),
    ]),
  );
}

/** Whether a list of media queries holds. Conditions other than the width, such as a dark theme, don't. */
export function fitsScreen(queries = ""): boolean {
  return queries
    .toLowerCase()
    .split(",")
    .some((query) => {
      const conditions = query.replace(/^\s*(?:only|not)\s/, "").split(/\band\b/);
      return (
        conditions.every((condition) => holds(condition.replaceAll(/\s/g, ""))) !== /^\s*not\s/.test(query)
      );
    });
}

function holds(condition: string): boolean {
  const [, bound, size, unit] =
    /^\((min-width:|max-width:|width[<>]=?)([\d.]+)(px|r?em)?\)$/.exec(condition) ?? [];
  if (bound === undefined) return /^(?:all|screen|)$/.test(condition);
  const px = Number(size) * (unit?.endsWith("em") ? 16 : 1);
  return /min|>/.test(bound) ? screenWidthPx >= px : screenWidthPx <= px;
}

function* rulesIn(nodes: readonly ChildNode[], weight: number): Generator<{ rule: Rule; weight: number }> {
  for (const node of nodes) {
    if (node.type === "rule") yield { rule: node, weight };
    if (node.type !== "atrule") continue;
    const applies =
      node.name === "media"
        ? fitsScreen(node.params)
        : node.name === "supports" && !/^not\b/.test(node.params);
    if (applies || node.name === "layer") yield* rulesIn(node.nodes ?? [], applies ? weight : 0);
  }
}

function declarationsIn(nodes: readonly ChildNode[]): Declaration[] {
  return nodes.filter((node) => node.type === "decl").filter(({ prop }) => relevant.test(prop));
}

/** A quick test. A framework's style sheet has thousands of classes, and a page uses few of them. */
function mayMatch(selector: string, names: ReadonlySet<string>): boolean {
  const [start = ""] = selector.split(/[([]/, 1);
  return [...start.matchAll(/[.#]((?:[\w-]|\\[^\da-f\s])+)(?=$|[\s.#:>+~])/gi)].every(([, name = ""]) =>
    names.has(name.replaceAll("\\", "")),
  );
}

/** Ids, then classes, attributes and pseudo-classes, then types, as one number (Selectors Level 4, §17). */
function specificity(selector: string): number {
  const counted = selector
    .replaceAll(/\\./g, "x")
    .replaceAll(/\[[^[\]]*\]/g, ".x")
    .replaceAll(/:where\([^()]*\)|:(?:not|is|has)(?=\()/g, "");
  const count = (pattern: RegExp) => Math.min(99, counted.match(pattern)?.length ?? 0);
  return 10_000 * count(/#/g) + 100 * count(/[.:]/g) + count(/(?:^|[\s>+~(])[a-z]/gi);
}

/** Browsers skip what they don't understand too. */
function nodesOf(css: string): ChildNode[] {
  try {
    return parse(css, { map: false }).nodes;
  } catch {
    return [];
  }
}

function matchesOf(selector: string, page: Page): ParsedElement[] {
  try {
    return selectAll<Page["children"][number], ParsedElement>(selector, page);
  } catch {
    return [];
  }
}
