/** Where a glyph lands on the page (ISO 32000-1, 9.4.4). */

import { isMonospaceFont } from "#shared/html/characters.ts";
import { extensionFont, largeSignOf } from "../pages/extension-font.ts";
import type { Font } from "../pages/glyphs.ts";
import { pointAt } from "./pdf-paths.ts";

/** A glyph as pdf.js describes it. Widths are in the font's units. */
export interface DrawnGlyph {
  readonly unicode: string;
  readonly originalCharCode: number;
  readonly width: number;
  readonly isSpace: boolean;
}

interface LoadedFont {
  readonly name?: string;
  readonly fallbackName?: string;
  /** The names of the glyphs that the file lists, by their codes. */
  readonly differences?: ReadonlyMap<number, string>;
  readonly fontMatrix?: readonly number[];
  readonly isType3Font?: boolean;
  readonly vertical?: boolean;
}

type TextState = Readonly<Record<"fontSize" | "stretch" | "rise" | "letterGap" | "wordGap", number>>;

const unknownFont: LoadedFont = {};
const fonts = new WeakMap<LoadedFont, Font>();

function fontOf(loaded: LoadedFont): Font {
  const name = (loaded.name ?? "").replace(/^[A-Z]{6}\+/, "");
  const font = fonts.get(loaded) ?? {
    name,
    isMonospace: isMonospaceFont(`${loaded.fallbackName} ${name}`),
    isType3: loaded.isType3Font === true,
  };
  fonts.set(loaded, font);
  return font;
}

/** Returns a function that places a glyph `offset` units along its line. `matrix` leads from the line to the page. */
export function placedText(loaded: LoadedFont | null, matrix: readonly number[], state: TextState) {
  const { fontSize, stretch, rise, letterGap, wordGap } = state;
  const [a = 1, b = 0, c = 0, d = 1] = matrix;
  const font = fontOf(loaded ?? unknownFont);
  const isVertical = loaded?.vertical === true;
  const pointOf = (along: number, up: number) =>
    isVertical ? pointAt(matrix, up, -along) : pointAt(matrix, along, up);
  const [x, y] = isVertical ? [-c, -d] : [a * fontSize * stretch, b * fontSize * stretch];
  // Scans are often a little crooked.
  const angle = (Math.round((Math.atan2(y, x) * 18) / Math.PI) * 10 + 360) % 360;
  const [cos, sin] = [Math.cos((angle * Math.PI) / 180), Math.sin((angle * Math.PI) / 180)];
  const turned = ([across, down]: [number, number]) => [across * cos + down * sin, down * cos - across * sin];
  // Spaced-out letters are still a word. A wider gap is some programs' way to reach the next column.
  const spacing = letterGap > 0 && letterGap < 0.35 * fontSize ? letterGap * stretch : 0;

  const isExtension = extensionFont.test(font.name);

  return (glyph: DrawnGlyph, offset: number) => {
    const sign = isExtension
      ? largeSignOf(glyph, loaded?.differences?.get(glyph.originalCharCode))
      : undefined;
    const width = isVertical
      ? fontSize
      : glyph.width * (loaded?.fontMatrix?.[0] ?? 0.001) * fontSize * stretch;
    const height = Math.abs(font.isType3 ? Math.max(fontSize, 2 * width) : fontSize);
    const [left = 0, baseline = 0] = turned(pointOf(offset, rise));
    const [right = 0] = turned(pointOf(offset + width + spacing, rise));
    // Slanting can flatten a letter without making its sides shorter.
    const area = height * Math.abs(a * d - b * c);
    return {
      text: sign?.text ?? glyph.unicode,
      ...(sign && { sign }),
      left,
      right,
      baseline,
      size: Math.abs(fontSize) * Math.hypot(c, d),
      angle,
      font,
      extent: Math.min(area / Math.hypot(a, b), (area * Math.abs(stretch)) / Math.hypot(c, d)) || 0,
      center: pointOf(offset + width / 2, rise + height / 3),
      advance: width + (letterGap + (glyph.isSpace ? wordGap : 0)) * stretch,
    };
  };
}
