/** Code as a reader would copy it: with its lines and indentation, and without colors and line numbers. */
import { inScript, isMonospaceFont, scriptSigns } from "./characters.ts";
import { fontOf } from "./formatting.ts";
import {
  elementsIn,
  type HtmlElement,
  type HtmlNode,
  hasClass,
  isBlank,
  isBlock,
  isElement,
  named,
  newElement,
  type OnLoss,
  textOf,
  withRuns,
} from "./tree.ts";

/** A longer paragraph in a monospace font is taken for ordinary prose, not for a line of code. */
export const codeLineCharactersMax = 200;

const isMonospace = (element: HtmlElement) => isMonospaceFont(fontOf(element) ?? "");
const isListingElement = (element: HtmlElement) =>
  element.name === "pre" ||
  (/^pre/.test(element.style["white-space"] ?? "") &&
    (element.name === "code"
      ? element.style.display === "block"
      : element.name === "div" && isMonospace(element)));
const isLine = (element: HtmlElement) =>
  (isBlock(element) && element.name !== "td") ||
  element.style.display === "block" ||
  hasClass(element, /^(?:(?:code|token)-)?line$/);
const isLineNumber = (element: HtmlElement) =>
  (element.style["user-select"] === "none" ||
    hasClass(element, /^(?:lnt?|lntd|linenos?|line-?number|(?:rouge-)?gutter)$/)) &&
  /^[\d\s]*$/.test(textOf([element]));

/** Each piece of code becomes a `pre` or a `code` that only has text. `language` is what an element around them names. */
export function withPlainCode(nodes: readonly HtmlNode[], onLoss: OnLoss, language = ""): HtmlNode[] {
  // Pandoc and others wrap their lines anywhere in a sentence, also inside its code.
  const isSentence = nodes.some((node) => !isElement(node) && !isBlank(node));
  return withRuns(nodes, isCodeParagraph, joinedParagraphs).flatMap((node): HtmlNode | [] => {
    if (!isElement(node)) return node;
    const { name, children } = node;
    if (name === "td" && isLineNumber(node) && hasClass(node, /ln|line|gutter/)) return [];
    const isListing = isListingElement(node);
    if (
      !isListing &&
      name !== "code" &&
      !(/^(?:span|font)$/.test(name) && isMonospace(node) && isShortText(node))
    )
      return { ...node, children: withPlainCode(children, onLoss, languageOf(node) ?? language) };
    const inner = elementsIn(children);
    if (named(inner, /^(?!(?:code|pre|span|br|div|p|su[bp])$)/).length > 0) onLoss("codeFormatting");
    const code = codeIn(children, isListing || (name === "code" && !isSentence)).replace(/^\n/, "");
    if (!isListing && !code.trim().includes("\n")) return newElement("code", [code]);
    const own = [node, ...named(inner, /^code$/)].map(languageOf).find(Boolean);
    return newElement("pre", [code.trimEnd()], { "data-language": own ?? language });
  });
}

function isShortText({ children }: HtmlElement): boolean {
  const isText = named(elementsIn(children), /^(?!(?:span|font|br|strong|em|o:p)$)/).length === 0;
  return isText && textOf(children).length <= codeLineCharactersMax;
}

/** Word and Google Docs have no code, only paragraphs in a monospace font. */
function isCodeParagraph(element: HtmlElement): boolean {
  const isCode = (node: HtmlNode): boolean =>
    isElement(node) ? isMonospace(node) || node.children.every(isCode) : isBlank(node);
  return (
    element.name === "p" &&
    isCode(element) &&
    elementsIn(element.children).some(isMonospace) &&
    isShortText(element)
  );
}

function joinedParagraphs(lines: HtmlElement[]): HtmlNode[] {
  return lines.length > 1 ? [newElement("pre", [codeIn(lines, false)])] : lines;
}

function languageOf({ attribs }: HtmlElement): string | undefined {
  const names = `language-${attribs["data-language"] ?? ""} ${attribs.class}`;
  return /(?:^| )(?:language-|highlight-|sourceCode )([\w+#-]{1,30})/.exec(names)?.[1];
}

/** A line can end with a character, a `br`, its element, or several of these together. */
function codeIn(nodes: readonly HtmlNode[], keepsNewlines: boolean): string {
  const fragments: string[] = [];
  let wasEndedByElement = false;
  const isOpen = () => fragments.at(-1)?.endsWith("\n") === false;
  function add(text: string): void {
    const rest = wasEndedByElement ? text.replace(/^\n/, "") : text;
    if (rest !== "") fragments.push(rest);
    wasEndedByElement = false;
  }
  function addLine({ children }: HtmlElement): void {
    if (isOpen()) add("\n");
    wasEndedByElement = false;
    const { length } = fragments;
    children.forEach(visit);
    if (isOpen() || fragments.length === length) add("\n");
    wasEndedByElement = true;
  }
  function visit(node: HtmlNode): void {
    if (!isElement(node))
      add(node.replaceAll(/\r\n?|\n/g, keepsNewlines ? "\n" : " ").replaceAll("\u00a0", " "));
    else if (/^(?:button|script)$/.test(node.name) || isLineNumber(node)) return;
    else if (node.name === "br") add("\n");
    else if (node.name === "sup" || node.name === "sub")
      add(inScript(node.name, textOf([node])) ?? `${scriptSigns[node.name]}(${textOf([node])})`);
    else if (isLine(node)) addLine(node);
    else node.children.forEach(visit);
  }
  nodes.forEach(visit);
  return fragments.join("");
}
