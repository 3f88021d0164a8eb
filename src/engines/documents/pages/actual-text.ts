/**
 * A PDF can say which characters a group of glyphs shows (`ActualText`, ISO 32000-1, 14.9.4). Chrome and LibreOffice
 * do that for the syllables of Indic scripts, whose glyphs are joined and reordered, and can't be read otherwise.
 */
import { garbled, type PlacedText } from "./glyphs.ts";

/** From Devanagari to Myanmar, and Khmer. */
const shapedScript = /[\u0900-\u109f\u1780-\u17ff]/;
const charactersPerGlyphMax = 8;

/** One glyph in place of a group that shows `text`. Glyphs that can be read stay, because they are what is seen. */
export function withActualText<Glyph extends PlacedText>(
  group: readonly Glyph[],
  text: string,
): readonly Glyph[] {
  const [first] = group;
  const [widest] = group.toSorted((a, b) => b.right - b.left - (a.right - a.left));
  if (first === undefined || widest === undefined) return group;
  const isNeeded = group.some((glyph) => garbled.test(glyph.text) || shapedScript.test(glyph.text));
  const fits =
    text.trim() !== "" &&
    text.length <= charactersPerGlyphMax * group.length &&
    group.every(({ baseline }) => Math.abs(baseline - widest.baseline) < widest.size);
  if (!isNeeded || !fits) return group;
  const left = group.reduce((least, glyph) => Math.min(least, glyph.left), widest.left);
  const right = group.reduce((most, glyph) => Math.max(most, glyph.right), widest.right);
  return [
    { ...widest, text: text.trim(), left, right, order: first.order, isAfterSpace: first.isAfterSpace },
  ];
}
