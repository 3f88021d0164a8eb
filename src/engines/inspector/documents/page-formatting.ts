/** Turns the styles of a web page into elements, characters and labels, which survive cleaning. */
import { DomUtils, parseDocument } from "htmlparser2";
import { inFont } from "../passages/formatting.ts";
import type { Style } from "./css-cascade.ts";
import { escaped } from "./html.ts";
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

/** In font sizes, roughly. */
const unitSizes: Readonly<Record<string, number>> = {
  em: 1,
  rem: 1,
  ex: 0.5,
  "%": 0.01,
  px: 1 / 16,
  pt: 1 / 12,
};
/** Longer text is moved to line up with something. */
const scriptCharactersMax = 8;

const elementsIn = (html: string) => DomUtils.findAll(() => true, parseDocument(html));

/** Changes `element`, and returns what takes its place. */
export function spelledOut(element: Xml, style: Style): Xml[] {
  const tags = [
    /line-through/.test(`${style["text-decoration"]} ${style["text-decoration-line"]}`) && "s",
    scriptOf(element, style),
  ];
  for (const tag of tags) {
    const [wrapper] = tag && tag !== element.name ? elementsIn(`<${tag}>`) : [];
    if (wrapper === undefined) continue;
    wrapper.children = element.children;
    element.children = [wrapper];
  }
  const font = /[^"',]+/.exec(style["font-family"] ?? element.attribs.face ?? "")?.[0];
  if (font !== undefined) applyFont(font, element);
  if (element.name === "mfenced") spellOutBrackets(element);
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

function scriptOf(element: Xml, style: Style): "sup" | "sub" | null {
  const align = style["vertical-align"] ?? "";
  if (align === "super" || align === "sub") return align === "super" ? "sup" : "sub";
  if (element.name !== "span" || (align === "" && style.top === undefined)) return null;
  const { length } = DomUtils.textContent(element).trim();
  if (length === 0 || length > scriptCharactersMax) return null;
  if (align.endsWith("top") && inFontSizes(style["font-size"]) < 0.9) return "sup";
  const rise = inFontSizes(align) || (style.position === "relative" ? -inFontSizes(style.top) : 0);
  if (!(Math.abs(rise) >= 0.2 && Math.abs(rise) < 1)) return null;
  return rise > 0 ? "sup" : "sub";
}

/** NaN if it's no length. */
function inFontSizes(length = ""): number {
  return Number.parseFloat(length) * Number(unitSizes[length.replace(/^[-+\d.]+/, "")]);
}

function applyFont(font: string, element: Xml): void {
  for (const child of element.children) if (child.type === "text") child.data = inFont(font, child.data);
}

/** MathML Core has dropped `mfenced`, which books still use for brackets. */
function spellOutBrackets(fenced: Xml): void {
  const { open = "(", close = ")", separators = "," } = fenced.attribs;
  const sign = (text: string) => elementsIn(`<mo>${escaped(text)}</mo>`);
  const inner = childrenOf(fenced).flatMap((each, at) => [
    ...(at > 0 ? sign(separators.trim().slice(0, 1)) : []),
    each,
  ]);
  fenced.name = "mrow";
  fenced.children = [...sign(open), ...inner, ...sign(close)];
}
