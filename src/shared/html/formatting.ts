/** Formatting that changes what a text says. Programs write it with elements, styles or fonts. */
import { isFormula } from "./formulas.ts";
import {
  elementsIn,
  type HtmlElement,
  type HtmlNode,
  isBlank,
  isBlock,
  isElement,
  named,
  newElement,
  textOf,
} from "./tree.ts";

const usualNames = new Map(
  Object.entries({
    b: "strong",
    i: "em",
    cite: "em",
    dfn: "em",
    var: "em",
    del: "s",
    strike: "s",
    kbd: "code",
    samp: "code",
    tt: "code",
  }),
);
const emphasis = /^(?:strong|em|s)$/;
/** The rough size of each CSS unit, as a multiple of the font size. */
const unitSizes: Readonly<Record<string, number>> = {
  em: 1,
  rem: 1,
  ex: 0.5,
  "%": 0.01,
  px: 1 / 16,
  pt: 1 / 12,
};
/** Longer text that is shifted up or down is only being aligned with something. It isn't a superscript or subscript. */
const scriptCharactersMax = 8;

/** What a text shows in a font. */
export type InFont = (font: string, text: string) => string;

/** Turns styles and symbol fonts into elements and characters. */
export function withPlainFormatting(page: readonly HtmlNode[], inFont: InFont): HtmlNode[] {
  /**
   * `around` is the emphasis that the node has already. It isn't applied again, because doubled markers mean something else in
   * Markdown.
   */
  function convert(node: HtmlNode, font: string, around: readonly string[]): HtmlNode | HtmlNode[] {
    if (!isElement(node)) return inFont(font, node);
    if (isFormula(node)) return node;
    const usual = usualNames.get(node.name) ?? node.name;
    // Google Docs wraps everything in a `b` that isn't bold.
    const isUndone = usual === "strong" && /^(?:normal|400)$/.test(node.style["font-weight"] ?? "");
    const name = isUndone || around.includes(usual) ? "span" : usual;
    const tags = tagsFor(node).filter((tag) => tag !== name && !around.includes(tag));
    const inside = [...around, name, ...tags].filter((tag) => emphasis.test(tag));
    const children = tags.reduce(
      wrapped,
      node.children.flatMap((child) => convert(child, fontOf(node) ?? font, inside)),
    );
    if (name === "span" && /overline/.test(decorationOf(node)))
      return { ...node, name, children: children.map(overlined) };
    if (name === "q") return ["“", ...children, "”"];
    // Our tables have no place for a caption.
    const [caption] = name === "table" ? named(children, /^caption$/) : [];
    const element = { ...node, name, children: children.filter((child) => child !== caption) };
    return caption ? [{ ...caption, name: "p" }, element] : element;
  }
  return page.flatMap((node) => convert(node, "", []));
}

/** The first font that an element asks for. */
export const fontOf = ({ style, attribs }: HtmlElement): string | undefined =>
  /[^"',]+/.exec(style["font-family"] ?? attribs.face ?? "")?.[0];

const decorationOf = ({ style }: HtmlElement) =>
  `${style["text-decoration"]} ${style["text-decoration-line"]}`;

/** Adds a combining overline to each character. The bar matters: it marks a mean, a negation or a repeating decimal. */
function overlined(node: HtmlNode): HtmlNode {
  if (!isElement(node)) return node.replaceAll(/\P{M}(?!\u0305{2})/gu, "$&\u0305");
  return isFormula(node) ? node : { ...node, children: node.children.map(overlined) };
}

function tagsFor(element: HtmlElement): string[] {
  const { name, style } = element;
  // Headings are bold in any case.
  const isText = /^(?:span|font|p|div|li|td|[abiu]|strong|em)$/.test(name);
  return [
    scriptOf(element),
    /line-through/.test(decorationOf(element)) && "s",
    isText && style["font-style"] === "italic" && "em",
    isText && /^(?:bold|[6-9]00)/.test(style["font-weight"] ?? "") && "strong",
  ].filter((tag) => typeof tag === "string");
}

/** Formatting goes inside paragraphs, not around them. */
function wrapped(nodes: HtmlNode[], tag: string): HtmlNode[] {
  if (nodes.every(isBlank)) return nodes;
  if (!elementsIn(nodes).some(isBlock)) return [newElement(tag, nodes)];
  return nodes.flatMap((node) =>
    isElement(node) && elementsIn([node]).some(isBlock)
      ? { ...node, children: wrapped(node.children, tag) }
      : wrapped([node], tag),
  );
}

function scriptOf(element: HtmlElement): "sup" | "sub" | null {
  const { style } = element;
  // Some editors use both a style and a `sup` or `sub` inside it. The text must only be raised or lowered once.
  if (element.children.length === 1 && named(element.children, /^su[bp]$/).length > 0) return null;
  const align = style["vertical-align"] ?? "";
  if (align === "" && style.top === undefined) return null;
  // Browsers raise no paragraphs, and each level around them would wrap all of them again.
  if (elementsIn([element]).some(isBlock)) return null;
  if (align === "super" || align === "sub") return align === "super" ? "sup" : "sub";
  if (element.name !== "span") return null;
  const { length } = textOf([element]).trim();
  if (length === 0 || length > scriptCharactersMax) return null;
  if (align.endsWith("top") && inFontSizes(style["font-size"]) < 0.9) return "sup";
  const rise = inFontSizes(align) || (style.position === "relative" ? -inFontSizes(style.top) : 0);
  if (!(Math.abs(rise) >= 0.2 && Math.abs(rise) < 1)) return null;
  return rise > 0 ? "sup" : "sub";
}

/** A CSS length as a multiple of the font size. NaN if the text isn't a length. */
function inFontSizes(length = ""): number {
  return Number.parseFloat(length) * Number(unitSizes[length.replace(/^[-+\d.]+/, "")]);
}
