/** Turns the glyphs that a page draws into the characters that a person sees. */
import { inFont } from "../passages/formatting.ts";
import type { Box } from "../visible/pdf-paths.ts";
import { extensionFont, type LargeSign } from "./extension-font.ts";

export interface Font {
  /** Without the prefix of a subset. */
  readonly name: string;
  readonly isMonospace: boolean;
  /** Such fonts have their own units, so their size says little. */
  readonly isType3: boolean;
}

/** A glyph, or a few that belong together. Positions are in points, on a page that is turned so that it runs to the right. */
export interface PlacedText {
  readonly text: string;
  readonly left: number;
  readonly right: number;
  readonly baseline: number;
  readonly size: number;
  /** In degrees, clockwise. */
  readonly angle: number;
  readonly font: Font;
  /** Its position in the order of drawing. */
  readonly order: number;
  /** Whether a space was drawn just before it. */
  readonly isAfterSpace: boolean;
  readonly isStruck?: boolean;
  /** For a large operator or bracket. */
  readonly sign?: LargeSign;
  /** Its area, if `text` may not be what the page shows. */
  readonly doubt?: Box;
}

export const rightToLeftLetter = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;
/** What a font without a table of its characters turns into. */
export const garbled = /[\p{Cc}\p{Co}\ufffd\uffff]/u;
/** Further fonts of large operators, whose layout we don't know. */
const otherHangingFont = /[tp]xexa|\besint/i;
/** TeX's font of extra symbols has none of the characters that it may be read as. */
const extraSymbolFont = /^msam/i;
/** Common signs of TeX's fonts, by the characters in their places. */
const texSigns: readonly (readonly [font: RegExp, signs: Readonly<Record<string, string>>])[] = [
  [extraSymbolFont, { 6: "≤", ">": "≥", I: "▶" }],
  [/^(?:cmmi|lmmathitalic)/i, { "?": "⋆", "`": "ℓ" }],
  [/^(?:cmsy|lmmathsymbols)/i, { ">": "⊤", "?": "⊥" }],
];
/** Accents that TeX draws as glyphs of their own, and their combining forms. */
const accents = new Map(
  [..."`´ˆ^˜~¯ˉ˘˙¨˚˝ˇ¸˛"].map((accent, at) => [
    accent,
    "\u0300\u0301\u0302\u0302\u0303\u0303\u0304\u0304\u0306\u0307\u0308\u030a\u030b\u030c\u0327\u0328"[at],
  ]),
);

/** `rules` are the thin lines of the page. */
export function charactersOf(glyphs: readonly PlacedText[], rules: readonly Box[]): PlacedText[] {
  const single = withoutOverprint(withStackedSigns(withType3Sizes(glyphs)).map(decoded));
  return withStrikes(withAccents(single).map(withoutDropCap), rules);
}

export function boxOf({ left, right, baseline, size, doubt }: PlacedText): Box {
  return doubt ?? [left, baseline - 0.8 * size, right, baseline + 0.25 * size];
}

export const middleOf = ({ left, right }: Pick<PlacedText, "left" | "right">) => (left + right) / 2;

/** A usual letter is half as wide as its font is high. */
function withType3Sizes(glyphs: readonly PlacedText[]): PlacedText[] {
  const scales = new Map<Font, number>();
  const ofType3 = glyphs.filter(({ font }) => font.isType3);
  for (const [font, some] of Map.groupBy(ofType3, (glyph) => glyph.font)) {
    const shares = some.map(({ left, right, size }) => (right - left) / size).sort((a, b) => a - b);
    const usual = shares[shares.length >> 1] || 0.5;
    if (usual < 0.2 || usual > 1.3) scales.set(font, 2 * usual);
  }
  return glyphs.map((glyph) => {
    const size = Math.max(1, Math.round(glyph.size * (scales.get(glyph.font) ?? 1) * 2) / 2);
    return { ...glyph, size };
  });
}

/** Joins the pieces of a tall bracket, which are drawn from top to bottom. */
function withStackedSigns(glyphs: readonly PlacedText[]): PlacedText[] {
  const joined: PlacedText[] = [];
  for (const glyph of glyphs) {
    const top = joined.at(-1);
    if (top?.sign?.isPiece && glyph.sign?.isPiece && Math.abs(top.left - glyph.left) < 0.1 * glyph.size) {
      const depth = (glyph.baseline - top.baseline) / top.size + glyph.sign.depth;
      joined[joined.length - 1] = { ...top, text: top.text || glyph.text, sign: { ...top.sign, depth } };
    } else joined.push(glyph);
  }
  return joined;
}

/** A large sign is centered on the height of a minus sign, which tells the line that it belongs to. */
function onItsLine(glyph: PlacedText, { depth }: LargeSign): PlacedText {
  const { text, left, right, baseline: top, size } = glyph;
  if (depth === 0 && text !== "") return glyph;
  // A root is found by the bar that begins at its top.
  const drop = text === "√" ? 0.8 : depth / 2 + 0.25;
  return {
    ...glyph,
    baseline: top + drop * size,
    doubt: [left, top - 0.05 * size, right, top + depth * size],
  };
}

function decoded(glyph: PlacedText): PlacedText {
  const { font, left, right, baseline, size } = glyph;
  if (glyph.sign !== undefined) return onItsLine(glyph, glyph.sign);
  if (extensionFont.test(font.name) || otherHangingFont.test(font.name)) {
    const doubt: Box = [left, baseline - 0.1 * size, right, baseline + 1.5 * size];
    // Without a table of characters, a sum would read as "X".
    return {
      ...glyph,
      text: glyph.text.replace(/[\p{L}\p{C}\d]/gu, ""),
      baseline: baseline + 0.8 * size,
      doubt,
    };
  }
  if (/dings|dingbats/i.test(font.name)) return { ...glyph, text: dingbatOf(glyph) };
  const isAscii = /^[!-~]$/.test(glyph.text);
  const sign = texSigns.find(([name, signs]) => isAscii && signs[glyph.text] && name.test(font.name));
  if (sign !== undefined) return { ...glyph, text: sign[1][glyph.text] ?? "" };
  const isExtraSymbol = isAscii && extraSymbolFont.test(font.name);
  if (isAscii && !isExtraSymbol) return glyph;
  const text = (isExtraSymbol ? "\ufffd" : glyph.text)
    .replace(/[\uf020-\uf0ff]/g, (code) => inFont(font.name, code))
    // Word names each letter of a formula twice.
    .replace(/^([\u{1d400}-\u{1d7ff}])\1$/u, "$1")
    // Ligatures, the joined forms of Arabic, radicals in place of Chinese characters, and italic variables.
    .replace(
      /[\ufb00-\ufdff\ufe70-\ufefc\u2f00-\u2fdf\u210e\u{1d434}-\u{1d467}\u{1d6e2}-\u{1d71b}]/gu,
      (form) => form.normalize("NFKC").trim(),
    );
  if (!garbled.test(text)) return { ...glyph, text };
  return { ...glyph, text: "\ufffd", doubt: boxOf(glyph) };
}

/** Unicode has most of Zapf's dingbats in the order of the font. */
function dingbatOf({ font, text }: PlacedText): string {
  if (!/^(zapf)?dingbats/i.test(font.name)) return inFont(font.name, text);
  const shapes: Readonly<Record<string, string>> = { H: "★", l: "●", n: "■", s: "▲", t: "▼", u: "◆" };
  return text.replace(/[!-~]/g, (code) => shapes[code] ?? String.fromCharCode(0x26e0 + code.charCodeAt(0)));
}

/** Shadows, and bold type in a font that has none, are drawn twice in nearly the same place. */
function withoutOverprint(glyphs: readonly PlacedText[]): PlacedText[] {
  const drawn = new Map<string, PlacedText[]>();
  return glyphs.filter((glyph) => {
    const { text, left, right, baseline, size } = glyph;
    const band = Math.round(baseline / size);
    const reach = Math.min(0.12 * size, (right - left) / 2);
    const isCopy = [band - 1, band, band + 1].some((each) =>
      drawn
        .get(`${each} ${text}`)
        ?.some(
          (other) => Math.abs(other.left - left) < reach && Math.abs(other.baseline - baseline) < 0.12 * size,
        ),
    );
    const key = `${band} ${text}`;
    if (!isCopy && drawn.get(key)?.push(glyph) === undefined) drawn.set(key, [glyph]);
    return !isCopy;
  });
}

/** Joins accents and vowel marks to the letters that they are drawn on. */
function withAccents(glyphs: readonly PlacedText[]): PlacedText[] {
  const letters = glyphs.filter(({ text }) => /^[^\P{L}\p{Lm}]/u.test(text));
  const added = new Map<PlacedText, string>();
  const rest = glyphs.filter((glyph) => {
    const isMark = /^\p{Mn}+$/u.test(glyph.text);
    const mark = isMark ? glyph.text : accents.get(glyph.text);
    // Other marks without a width follow their letter already.
    if (mark === undefined || (isMark && glyph.left === glyph.right && !rightToLeftLetter.test(mark)))
      return true;
    const x = middleOf(glyph) + (isMark ? 0.05 * glyph.size : 0);
    const distance = ({ baseline }: PlacedText) => Math.abs(baseline - glyph.baseline);
    const [letter] = letters
      .filter((each) => x > each.left && x < each.right && distance(each) < 0.6 * each.size)
      .sort((a, b) => distance(a) - distance(b));
    if (letter !== undefined) added.set(letter, (added.get(letter) ?? "") + mark);
    return letter === undefined;
  });
  return rest.map((glyph) => {
    const marks = added.get(glyph);
    return marks === undefined ? glyph : { ...glyph, text: glyph.text.replace("ı", "i") + marks };
  });
}

/** A large first letter is on a later line than the word that it begins. */
function withoutDropCap(glyph: PlacedText, at: number, all: readonly PlacedText[]): PlacedText {
  const next = all[at + 1];
  if (next === undefined || glyph.size < 2 * next.size || all[at - 1]?.size === glyph.size) return glyph;
  const rise = glyph.baseline - next.baseline;
  const isBeside =
    Math.abs(next.left - glyph.right) < next.size && rise > 0.8 * next.size && rise < glyph.size;
  return isBeside && /^\p{Lu}\p{L}/u.test(glyph.text + next.text)
    ? { ...glyph, baseline: next.baseline, size: next.size, right: next.left }
    : glyph;
}

function withStrikes(glyphs: readonly PlacedText[], rules: readonly Box[]): PlacedText[] {
  const struck = new Set<PlacedText>();
  for (const [left, top, right, bottom] of rules) {
    if (right - left < bottom - top) continue;
    const crossed = glyphs.filter((glyph) => {
      const height = (glyph.baseline - (top + bottom) / 2) / glyph.size;
      return height > 0.15 && height < 0.5 && middleOf(glyph) > left && middleOf(glyph) < right;
    });
    // The lines of a chart run through its labels too, but go on far beyond them.
    const covered = crossed.reduce((sum, glyph) => sum + glyph.right - glyph.left, 0);
    if (covered > 0.6 * (right - left)) for (const glyph of crossed) struck.add(glyph);
  }
  return glyphs.map((glyph) => (struck.has(glyph) ? { ...glyph, isStruck: true } : glyph));
}
