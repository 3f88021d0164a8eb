/**
 * TeX's font of large operators and brackets: cmex10, and the fonts that copy its layout. Many files don't say which
 * characters its glyphs are, so a sum would read as "X". Their names tell what they are, and how far they hang down.
 */
import type { DrawnGlyph } from "../visible/pdf-glyphs.ts";

/** Fonts with that layout. */
export const extensionFont = /cmex|euex|math-?extension|[tp]xex(?!a)|\bmtex/i;

export interface LargeSign {
  /** Empty for a piece that says nothing by itself. */
  readonly text: string;
  /** How far it reaches below the place where it's drawn, in font sizes. */
  readonly depth: number;
  /** Whether it's one of several pieces that are stacked to make a tall sign. */
  readonly isPiece: boolean;
}

/** The names of the glyphs by their codes, from 0 to 127 (The TeXbook, appendix F). */
const names = `
  parenleftbig parenrightbig bracketleftbig bracketrightbig floorleftbig floorrightbig ceilingleftbig ceilingrightbig
  braceleftbig bracerightbig angbracketleftbig angbracketrightbig vextendsingle vextenddouble slashbig backslashbig
  parenleftBig parenrightBig parenleftbigg parenrightbigg bracketleftbigg bracketrightbigg floorleftbigg floorrightbigg
  ceilingleftbigg ceilingrightbigg braceleftbigg bracerightbigg angbracketleftbigg angbracketrightbigg slashbigg backslashbigg
  parenleftBigg parenrightBigg bracketleftBigg bracketrightBigg floorleftBigg floorrightBigg ceilingleftBigg ceilingrightBigg
  braceleftBigg bracerightBigg angbracketleftBigg angbracketrightBigg slashBigg backslashBigg slashBig backslashBig
  parenlefttp parenrighttp bracketlefttp bracketrighttp bracketleftbt bracketrightbt bracketleftex bracketrightex
  bracelefttp bracerighttp braceleftbt bracerightbt braceleftmid bracerightmid braceex arrowvertex
  parenleftbt parenrightbt parenleftex parenrightex angbracketleftBig angbracketrightBig unionsqtext unionsqdisplay
  contintegraltext contintegraldisplay circledottext circledotdisplay circleplustext circleplusdisplay circlemultiplytext circlemultiplydisplay
  summationtext producttext integraltext uniontext intersectiontext unionmultitext logicalandtext logicalortext
  summationdisplay productdisplay integraldisplay uniondisplay intersectiondisplay unionmultidisplay logicalanddisplay logicalordisplay
  coproducttext coproductdisplay hatwide hatwider hatwidest tildewide tildewider tildewidest
  bracketleftBig bracketrightBig floorleftBig floorrightBig ceilingleftBig ceilingrightBig braceleftBig bracerightBig
  radicalbig radicalBig radicalbigg radicalBigg radicalbt radicalvertex radicaltp arrowvertexdbl
  arrowtp arrowbt bracehtipdownleft bracehtipdownright bracehtipupleft bracehtipupright arrowdbltp arrowdblbt`
  .trim()
  .split(/\s+/);

const characters = new Map(
  `parenleft ( parenright ) bracketleft [ bracketright ] braceleft { braceright } floorleft ⌊ floorright ⌋ ceilingleft ⌈
  ceilingright ⌉ angbracketleft ⟨ angbracketright ⟩ vextendsingle | vextenddouble ∥ slash / backslash \\ radical √ hat ˆ tilde ˜
  summation ∑ product ∏ coproduct ∐ integral ∫ contintegral ∮ union ⋃ intersection ⋂ unionsq ⨆ unionmulti ⨄ logicaland ⋀
  logicalor ⋁ circledot ⨀ circleplus ⨁ circlemultiply ⨂`
    .matchAll(/\b(\w+) (\S)/g)
    .map(([, name = "", character = ""]) => [name, character]),
);

/** From cmex10.tfm, by the ending of the name. */
const depths = new Map(
  Object.entries({
    big: 1.16,
    Big: 1.76,
    bigg: 2.36,
    Bigg: 2.96,
    text: 1,
    display: 1.4,
    tp: 1.76,
    bt: 1.76,
    mid: 1.8,
  }),
);
const otherDepths: readonly (readonly [name: RegExp, depth: number])[] = [
  [/integraltext/, 1.11],
  [/integraldisplay/, 2.22],
  [/^brace(left|right)(tp|bt)/, 0.9],
  [/^braceex/, 0.3],
  [/wide|htip/, 0],
];

function signNamed(name: string): LargeSign {
  const [, stem = "", ending = ""] =
    /^(.*?)([bB]igg?|text|display|wide|wider|widest|tp|bt|mid|ex)?$/.exec(name) ?? [];
  return {
    text: characters.get(stem) ?? "",
    depth: otherDepths.find(([pattern]) => pattern.test(name))?.[1] ?? depths.get(ending) ?? 0.6,
    isPiece: /^(tp|bt|mid|ex|)$/.test(ending) && !name.includes("htip"),
  };
}

const signs = new Map(names.map((name) => [name, signNamed(name)]));

const signAt = (code: number) => signs.get(names[code] ?? "");
/** Of the glyph with code 0, in thousandths of the font's size. */
const firstWidth = 458;

/** `name` is the glyph's name, if the file lists it. */
export function largeSignOf(
  { originalCharCode: code, unicode: text, width }: DrawnGlyph,
  name: string | undefined,
): LargeSign | undefined {
  const named = signs.get(name ?? "");
  if (named !== undefined) return named;
  // Programs that give the glyphs new codes keep the old one as the text. Cairo can't do that for code 0.
  if (text === "\ufffd") return Math.round(width) === firstWidth ? signAt(0) : undefined;
  const said =
    text === String.fromCharCode(code) ? undefined : signs.values().find((sign) => sign.text === text);
  if (said === undefined) return signAt(text.charCodeAt(0)) ?? signAt(code);
  return signAt(code)?.text === text ? signAt(code) : said;
}
