/** Rewrites the HTML that Markdown has no syntax for, so that the code that writes Markdown has nothing left to decide. */
import { inScript, type Script, scriptSigns } from "./characters.ts";
import { isFormula, newFormula } from "./formulas.ts";
import { plainTable } from "./tables.ts";
import { texOf } from "./tex.ts";
import {
  elementsIn,
  type HtmlElement,
  type HtmlNode,
  isBlank,
  isBlock,
  isElement,
  named,
  newElement,
  type OnLoss,
  textOf,
} from "./tree.ts";

const blocksOfMarkdown = /^(?:p|h[1-6r]|li|pre|blockquote|t[rdh]|thead|tbody|tfoot)$/;
const complexMath = /^(?!(?:m(?:i|n|o|row|text|frac|sqrt|root|sub|sup|subsup|space)|semantics)$)/;

/** `nodes` are from `convertHtml`. Images, links and embedded content stay as they are. */
export function forMarkdown(nodes: readonly HtmlNode[], onLoss: OnLoss): HtmlNode[] {
  return joinedRuns(nodes.flatMap(unwrapped)).flatMap((node) =>
    isElement(node) ? rewritten(node, onLoss) : node,
  );
}

function unwrapped(node: HtmlNode): HtmlNode | HtmlNode[] {
  if (!isElement(node) || isFormula(node)) return node || [];
  return /^(?:span|font|lang|ruby|rb|o:p)$/.test(node.name) ? node.children.flatMap(unwrapped) : node;
}

/** Editors split a word or an exponent into several runs. */
function joinedRuns(nodes: readonly HtmlNode[]): HtmlNode[] {
  const joined: HtmlNode[] = [];
  for (const node of nodes) {
    const [last] = named([joined.at(-1)], /^(?:strong|em|s|code|su[bp])$/);
    if (isElement(node) && last?.name === node.name) last.children.push(...node.children);
    else joined.push(node);
  }
  return joined;
}

function rewritten(given: HtmlElement, onLoss: OnLoss): HtmlNode | HtmlNode[] {
  const { name } = given;
  if (name === "math") {
    if (named(elementsIn(given.children), complexMath).length > 0) onLoss("complexFormula");
    return newFormula(texOf(given), given.attribs.display === "block");
  }
  const children = forMarkdown(given.children, onLoss);
  const element = { ...given, children };
  switch (name) {
    case "sup":
    case "sub":
      return scriptOf(name, children, onLoss);
    case "ol":
    case "ul":
      return listOf(element);
    case "table":
      return plainTable(element, onLoss);
    case "rp":
      return [];
    case "rt":
      onLoss("readings");
      return ["(", ...children, ")"];
    case "p":
      // Word makes space with empty paragraphs.
      return children.every(isBlank) ? newElement("div", []) : element;
    default:
      return isBlock(element) && !blocksOfMarkdown.test(name) ? { ...element, name: "div" } : element;
  }
}

/** Writes a superscript or subscript as Unicode characters or a formula. As plain text, 10⁶ would become 106. */
function scriptOf(script: Script, nodes: HtmlNode[], onLoss: OnLoss): HtmlNode[] {
  const text = textOf(nodes);
  const inner = elementsIn(nodes);
  // The mark of a footnote.
  if (/^\[.*\]$/.test(text)) return nodes;
  if (named(inner, /^(?!(?:strong|em)$)/).length > 0) onLoss("script");
  if (inner.some((each) => each.name === "img" || isFormula(each)))
    return [`${scriptSigns[script]}(`, ...nodes, ")"];
  const characters = inScript(script, text);
  if (characters !== null) return [characters];
  const tex = `{}${scriptSigns[script]}${texOf(newElement("mtext", [text.trim()]))}`;
  return [newFormula(tex), text.slice(text.trimEnd().length)];
}

/** Markdown only counts 1, 2, 3. Other labels become the beginning of their items. */
function listOf(list: HtmlElement): HtmlElement {
  const items = named(list.children, /^li$/);
  const labels = items.map(({ attribs }) => attribs["data-label"] ?? "");
  const start = Number.parseInt(labels[0] ?? "", 10);
  if (start >= 0 && labels.every((label, at) => label.replace(/[.)]$/, "") === String(start + at)))
    return newElement("ol", list.children, { start: String(start) });
  for (const [at, item] of items.entries())
    if (labels[at]) firstLineOf(item).children.unshift(`${labels[at]} `);
  return newElement("ul", list.children);
}

function firstLineOf(element: HtmlElement): HtmlElement {
  const [first] = named([element.children.find((child) => !isBlank(child))], /^(?:p|div)$/);
  return first === undefined ? element : firstLineOf(first);
}
