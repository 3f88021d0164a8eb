/**
 * Formulas in a PDF are only glyphs and lines. We write them in one line for search, but can't be sure of that, so
 * quotations show a picture of the page in their place.
 */
import { pagePictureId } from "#shared/place-address.ts";
import { asMarkdown } from "../passages/blocks.ts";
import { type Box, boxAround } from "../visible/pdf-paths.ts";
import type { Fragment } from "./fragments.ts";
import { boxOf, middleOf, type PlacedText } from "./glyphs.ts";

const mathFont = /math|cmmi|cmsy|cmex|ms[ab]m|mt ?extra|mt(mi|sy)|[tp]x(mi|sy)|^symbol/i;
/** More rules than this are a chart or a grid. */
const barsMax = 400;
const overlinedMax = 6;
/** A picture must fit one passage, with its text. */
const pictureWordsMax = 200;
const pictureCharactersMax = 1_200;

export function isMath({ text, font, doubt }: PlacedText): boolean {
  if (doubt !== undefined) return text !== "\ufffd";
  return /[∑∏∫√∂∞≤≥≠≈∈]/.test(text) || (mathFont.test(font.name) && !/[•◦∙.,]/.test(text));
}

/** Whether glyphs, in their order, have no word outside of formulas. Names such as "sin" and "lim" aren't words. */
export function isWordless(glyphs: readonly PlacedText[]): boolean {
  const prose = glyphs.map((glyph, at) => {
    const isApart = glyph.left - (glyphs[at - 1]?.right ?? 0) > 0.15 * glyph.size;
    return (isApart ? " " : "") + (isMath(glyph) ? "=" : glyph.text);
  });
  // Next to a fraction or a sum, a single word is a name such as "argmax".
  const hasDoubt = glyphs.some((glyph) => glyph.doubt !== undefined && isMath(glyph));
  const text = hasDoubt ? prose.join("").replace(/(?<== ?)[a-z]{4,7}(?![a-z])/, "") : prose.join("");
  const hasShortWords = /\p{L}{2} \p{L}{2}/u.test(text) && glyphs.filter(isMath).length < glyphs.length / 3;
  return !/\p{L}{4}|\p{Lo}/u.test(text) && !hasShortWords;
}

export function areaOf(boxes: readonly Box[], margin = 0): Box {
  return boxAround(
    boxes.flatMap(([left, top, right, bottom]) => [[left, top] as const, [right, bottom] as const]),
    margin,
  );
}

export function fitsPicture(texts: readonly Fragment[]): boolean {
  const glyphs = texts.flatMap((text) => text.glyphs);
  const words = glyphs.filter(
    ({ left, size }, at) => Math.abs(left - (glyphs[at - 1]?.right ?? 0)) > 0.1 * size,
  );
  return words.length <= pictureWordsMax && glyphs.length <= pictureCharactersMax;
}

/** Markdown that shows a part of a page, and reads as `text`. */
export function asPicture(text: string, page: number, area: Box): string {
  return `![${asMarkdown(text)}](image:${pagePictureId(page, area)})`;
}

/** Replaces each fraction and root with one glyph such as `(a+b)/2`, the innermost first. */
export function withFractions(
  glyphs: readonly PlacedText[],
  rules: readonly Box[],
  write: (glyphs: readonly PlacedText[]) => string,
): readonly PlacedText[] {
  const widthOf = ([left, , right]: Box) => right - left;
  const bars = rules.filter((rule) => widthOf(rule) > rule[3] - rule[1] && !isBorder(rule, rules));
  if (bars.length > barsMax) return glyphs;
  const operand = (some: readonly PlacedText[]) => {
    const text = write(some.toSorted((a, b) => a.left - b.left));
    return /^(?:[\p{N}.,]+|\p{L}[\p{No}\p{Lm}]*)$/u.test(text) ? text : `(${text})`;
  };
  let rest = glyphs;
  for (const bar of bars.sort((a, b) => widthOf(a) - widthOf(b))) {
    const [left, y, right] = bar;
    const isAtBar = (glyph: PlacedText) =>
      Math.abs(glyph.baseline - y) < glyph.size && glyph.right > left && glyph.left < right;
    const em = rest.filter(isAtBar).reduce((most, { size }) => Math.max(most, size), 0);
    const near = rest.filter(({ baseline }) => baseline > y - 1.1 * em && baseline < y + 1.4 * em);
    const within = near.filter((glyph) => middleOf(glyph) > left && middleOf(glyph) < right);
    const above = within.filter(({ baseline }) => baseline <= y);
    const below = within.filter(({ baseline }) => baseline > y);
    // The bar of a fraction under a root starts at the root sign too.
    const beside = near.filter(({ text }) => text !== "√");
    const isDivided = isFraction(bar, above, below, beside);
    const root = near.find(
      (glyph) => !isDivided && glyph.text === "√" && Math.abs(glyph.right - left) < 0.2 * glyph.size,
    );
    const [first] = below;
    if (first === undefined) continue;
    if (root === undefined && !isDivided) {
      // The lines of a brace run between its glyphs.
      const isBrace = near.some((glyph) => glyph.doubt !== undefined && Math.abs(glyph.right - left) < 1);
      if (!isBrace && isOverline(bar, above, below))
        rest = rest.map((glyph) =>
          below.includes(glyph) ? { ...glyph, text: `${glyph.text}\u0305` } : glyph,
        );
      continue;
    }
    const parts = [...(root ? [root] : above), ...below];
    const size = Math.max(...parts.map((part) => part.size));
    const { sign: _, ...plain } = first;
    const joined: PlacedText = {
      ...plain,
      text: root ? `√${operand(below)}` : `${operand(above)}/${operand(below)}`,
      left: root?.left ?? left,
      right,
      baseline: root ? first.baseline : y + 0.28 * size,
      size,
      doubt: areaOf([bar, ...(root ? below : parts).map(boxOf), [root?.left ?? left, y, right, y]]),
    };
    const used = new Set(parts);
    rest = rest.flatMap((glyph) => (glyph === first ? [joined] : used.has(glyph) ? [] : [glyph]));
  }
  return rest;
}

/**
 * Whether a bar is an overline, as for a mean, a complement or a repeating decimal. It must fit the few characters under it, and
 * not underline any.
 */
function isOverline(
  [left, y, right]: Box,
  above: readonly PlacedText[],
  below: readonly PlacedText[],
): boolean {
  const [from, , to] = areaOf(below.map(boxOf));
  const size = below[0]?.size ?? 0;
  return (
    below.length <= overlinedMax &&
    Math.max(Math.abs(from - left), Math.abs(to - right)) < 0.15 * size &&
    below.every(({ baseline }) => baseline - y > 0.45 * size && baseline - y < 1.1 * size) &&
    (below[0]?.baseline ?? 0) - y < 0.92 * size &&
    above.every(({ baseline }) => y - baseline > 0.25 * size)
  );
}

/** Whether a bar is the border of a table cell, which shows in that it meets another line. */
function isBorder([left, y, right]: Box, rules: readonly Box[]): boolean {
  const meets = ([x, top, , bottom]: Box) =>
    bottom - top > 3 &&
    y > top - 2 &&
    y < bottom + 2 &&
    Math.min(Math.abs(x - left), Math.abs(x - right)) < 1.5;
  return rules.some(meets);
}

/**
 * Whether a bar is that of a fraction. Numerator and denominator are centered on it and end with it, unlike an underlined word
 * and the line below it.
 */
function isFraction(
  [left, , right]: Box,
  above: readonly PlacedText[],
  below: readonly PlacedText[],
  near: readonly PlacedText[],
): boolean {
  const parts = [above, below].map((part) => {
    const [first] = part;
    if (first === undefined) return null;
    const { size, baseline } = first;
    const [from, , to] = areaOf(part.map(boxOf));
    const goesOn = near.some(
      (glyph) =>
        !part.includes(glyph) &&
        Math.abs(glyph.baseline - baseline) < 0.05 * size &&
        Math.max(from - glyph.right, glyph.left - to) < 0.45 * size,
    );
    const ink = part.reduce((sum, glyph) => sum + glyph.right - glyph.left, 0);
    const isCentered = Math.abs(from + to - left - right) < 0.8 * size;
    return isCentered && !goesOn && ink > 0.55 * (to - from) ? (right - left - (to - from)) / size : null;
  });
  return parts.every((slack) => slack !== null && slack > -0.4) && parts.some((slack) => (slack ?? 0) < 1.5);
}
