/** The text of a shape or a cell on a PowerPoint slide (ECMA-376, part 1, 21.1). */

import { isMonospaceFont } from "#shared/html/characters.ts";
import type { Viewer } from "#shared/html/legibility.ts";
import { ListCounter, numberIn } from "#shared/html/list-labels.ts";
import { escaped } from "#shared/html/tree.ts";
import { inFont } from "../passages/formatting.ts";
import { formulaHtml } from "./formulas.ts";
import { withLooks } from "./html.ts";
import { colorIn, type Shape, type SlideParts } from "./slide-shapes.ts";
import { allIn, childOf, childrenOf, descend, nameOf, textIn, type Xml } from "./xml.ts";

export interface SlideParagraph {
  /** Such as "2." or "b)". Empty if it isn't numbered. */
  readonly label: string;
  /** With its indentation. */
  readonly html: string;
  readonly isCode: boolean;
}

interface Setting {
  readonly shape: Shape;
  readonly parts: SlideParts;
  readonly viewer: Viewer;
}

/** The paragraphs in `node` that have text. */
export function paragraphsIn(node: Xml, setting: Setting): SlideParagraph[] {
  const counter = new ListCounter();
  const schemes: string[] = [];
  return allIn(node, "p").flatMap((paragraph) => {
    const level = Math.min(8, Math.max(0, Math.trunc(Number(childOf(paragraph, "pPr")?.attribs.lvl)) || 0));
    const inherited = setting.shape.textStyles.flatMap((list) => childOf(list, `lvl${level + 1}pPr`) ?? []);
    const defaults = inherited.flatMap((each) => childOf(each, "defRPr") ?? []);
    const html = childrenOf(paragraph)
      .map((run) => runOf(run, defaults, setting))
      .join("")
      .trimEnd();
    if (html.replaceAll("<br />", "") === "") return [];
    const bullet = [...childrenOf(paragraph, "pPr"), ...inherited]
      .flatMap((each) => childrenOf(each))
      .find((each) => /^bu(None|Char|Blip|AutoNum)$/.test(nameOf(each)));
    const { type = "", startAt = "1" } = bullet?.attribs ?? {};
    // Any other paragraph on its level ends a numbered list.
    if (schemes[level] !== type + startAt) counter.restart(level);
    schemes[level] = type + startAt;
    const number = numberIn(type, counter.next(level, Number(startAt) || 1));
    const isCode = childrenOf(paragraph, "r")
      .filter((run) => textIn(run).trim() !== "")
      .map((run) => isMonospaceFont(descend(run, "rPr", "latin")?.attribs.typeface ?? ""));
    const label = type === "" ? "" : punctuated(number, type);
    return [{ label, html, isCode: isCode.length > 0 && isCode.every(Boolean) && label === "" }];
  });
}

function punctuated(number: string, scheme: string): string {
  if (scheme.endsWith("ParenBoth")) return `(${number})`;
  if (scheme.endsWith("ParenR")) return `${number})`;
  return scheme.endsWith("Plain") ? number : `${number}.`;
}

function runOf(run: Xml, defaults: readonly Xml[], setting: Setting): string {
  if (nameOf(run) === "br") return "<br />";
  if (nameOf(run) === "m") return childrenOf(run).map(formulaHtml).join("");
  const written = childOf(run, "t");
  if (written === undefined) return "";
  const own = childOf(run, "rPr");
  const sources = own === undefined ? defaults : [own, ...defaults];
  const given = (name: string) => sources.find(({ attribs }) => name in attribs)?.attribs[name] ?? "";
  const fontOf = (name: string) =>
    sources.map((each) => childOf(each, name)).find(Boolean)?.attribs.typeface ?? "";
  const text = inFont(fontOf("latin"), textIn(written)).replace(/[\uf020-\uf0ff]/g, (code) =>
    inFont(fontOf("sym"), code),
  );
  if (Number.parseInt(given("sz"), 10) / 100 < setting.viewer.fontSizeMin || isInvisible(sources, setting)) {
    setting.viewer.hidden.push(text);
    return text.replace(/\S+/g, "");
  }
  const shift = Number.parseFloat(given("baseline"));
  return withLooks(escaped(text), {
    em: own?.attribs.i === "1",
    strong: own?.attribs.b === "1",
    s: /^(sng|dbl)/.test(given("strike")),
    sup: shift > 0,
    sub: shift < 0,
  });
}

/** `sources` are the properties of a run, the most specific first. */
function isInvisible(sources: readonly Xml[], { shape, parts, viewer }: Setting): boolean {
  // An outline, a shadow or a highlight shows any text, and a link has the theme's color.
  const marks = [
    ["ln", "solidFill"],
    ["effectLst", "outerShdw"],
    ["effectLst", "glow"],
    ["highlight"],
    ["hlinkClick"],
  ];
  if (sources.some((looks) => marks.some((path) => descend(looks, ...path)))) return false;
  // The style of a shape or a table has its own color for text, which we don't follow.
  const hasStyle = nameOf(shape.node) !== "sp" || descend(shape.node, "style", "fontRef") !== undefined;
  const fill = sources
    .filter((looks) => !hasStyle || nameOf(looks) === "rPr")
    .flatMap((looks) => childrenOf(looks))
    .find((each) => nameOf(each).endsWith("Fill"));
  if (fill === undefined) return false;
  if (nameOf(fill) === "noFill") return true;
  if (nameOf(fill) !== "solidFill") return false;
  if (allIn(fill, "alpha")[0]?.attribs.val === "0") return true;
  const ink = colorIn(fill, parts);
  return ink !== null && shape.background !== null && viewer.blendsIn(ink, shape.background);
}
