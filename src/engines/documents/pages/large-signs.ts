/**
 * Sums, integrals and large brackets reach over several lines, so their limits, exponents and rows would be read as lines of
 * their own. Each becomes one glyph here, such as `∑ᵢ₌₁ⁿ`. TeX draws those parts just before or after their sign.
 */
import { present } from "#base/assert.ts";
import type { Script } from "#shared/html/characters.ts";
import { plainInlineText } from "#shared/text/plain-text.ts";
import { asMarkdown } from "../passages/blocks.ts";
import { asScript } from "../passages/formatting.ts";
import { type Box, overlaps } from "../visible/pdf-paths.ts";
import { areaOf, withFractions } from "./formulas.ts";
import { fragmentsOf, rowsOf } from "./fragments.ts";
import { boxOf, middleOf, type PlacedText } from "./glyphs.ts";

type Glyphs = readonly PlacedText[];
type Write = (glyphs: Glyphs) => string;

const operator = /^[∑∏∐∫∮⋃⋂⨄⨆⋀⋁⨀⨁⨂]/;
const opening = /^[([{⟨⌊⌈]/;
const closing = /^[)\]}⟩⌋⌉]/;
const limitGlyphsMax = 40;
const matrixGlyphsMax = 400;

/** Call it before fractions are joined, because a sum can be a numerator. */
export function withLimits(glyphs: Glyphs, rules: readonly Box[], write: Write): Glyphs {
  function written(script: Script, part: Glyphs): string {
    if (part.length === 0) return "";
    const area = areaOf(part.map(boxOf));
    const whole = withFractions(
      part,
      rules.filter((rule) => overlaps(rule, area)),
      write,
    );
    return plainInlineText(asScript(script, asMarkdown(rowsIn(whole, write).join(", "))));
  }
  const result: PlacedText[] = [];
  for (let at = 0; at < glyphs.length; at++) {
    const sign = present(glyphs[at], "a glyph at each index");
    if (!sign.sign || !(operator.test(sign.text) || closing.test(sign.text) || /^[|∥]/.test(sign.text))) {
      result.push(sign);
      continue;
    }
    const { sup, sub, before } = limitsOf(
      sign,
      result.slice(-limitGlyphsMax),
      glyphs.slice(at + 1, at + limitGlyphsMax),
    );
    result.length -= before;
    at += sup.length + sub.length - before;
    result.push(joined(sign, [...sup, ...sub], sign.text + written("sub", sub) + written("sup", sup)));
  }
  return result;
}

/** `before` is how many of them were drawn before the sign. */
function limitsOf(sign: PlacedText, earlier: Glyphs, later: Glyphs) {
  const { size, baseline } = sign;
  const [, top, , bottom] = boxOf(sign);
  const isSmall = (glyph: PlacedText) => glyph.size < 0.9 * size;
  if (operator.test(sign.text)) {
    const above = takeWhile(
      earlier.toReversed(),
      (each) => isSmall(each) && each.baseline < top && each.baseline > top - size,
    );
    const below = takeWhile(
      later,
      (each) => isSmall(each) && each.baseline > bottom && each.baseline < bottom + 2 * size,
    );
    const [sup, sub] = [centeredOn(sign, above).toReversed(), centeredOn(sign, below)];
    if (sup.length + sub.length > 0) return { sup, sub, before: sup.length };
  }
  // An integral leans to the right, beyond its width.
  let edge = sign.right + (/[∫∮]/.test(sign.text) ? 0.2 * (bottom - top) : 0);
  const beside = takeWhile(later, (each) => {
    const isAttached = each.left < edge + 0.2 * size && each.left > sign.left;
    const isAlongside = each.baseline > top - 0.5 * size && each.baseline < bottom + 0.7 * size;
    edge = Math.max(edge, each.right);
    return isAttached && isAlongside && isSmall(each) && Math.abs(each.baseline - baseline) > 0.05 * size;
  });
  const { sup = [], sub = [] } = Object.groupBy(beside, (each) => (each.baseline < baseline ? "sup" : "sub"));
  return { sup, sub, before: 0 };
}

/** The longest start of `glyphs` that is centered above or below the sign. */
function centeredOn(sign: PlacedText, glyphs: Glyphs): Glyphs {
  const last = glyphs.findLastIndex((_, at) => {
    const [left, , right] = areaOf(glyphs.slice(0, at + 1).map(boxOf));
    return Math.abs(middleOf({ left, right }) - middleOf(sign)) < 0.15 * sign.size;
  });
  return glyphs.slice(0, last + 1);
}

/** Writes the rows between two large brackets in one line: `(1, 0; 0, 1)`. Call it after fractions are joined. */
export function withMatrices(glyphs: Glyphs, write: Write): Glyphs {
  const result: PlacedText[] = [];
  const starts: number[] = [];
  for (const glyph of glyphs) {
    if (glyph.sign && opening.test(glyph.text)) starts.push(result.length);
    const start = glyph.sign && closing.test(glyph.text) ? starts.pop() : undefined;
    const isNear = start !== undefined && result.length - start < matrixGlyphsMax;
    const [first, ...inside] = isNear ? result.slice(start) : [];
    const rows =
      first && Math.abs(first.baseline - glyph.baseline) < 0.2 * glyph.size ? rowsIn(inside, write) : [];
    if (first === undefined || rows.length < 2) result.push(glyph);
    else {
      result.length -= inside.length + 1;
      // TeX makes vertical dots from single ones, which fall into several rows.
      const text = rows.join("; ").replaceAll(/; [.,; ]+; /g, "; …; ");
      result.push(joined(first, [...inside, glyph], first.text + text + glyph.text));
    }
  }
  return result;
}

/** One text for each row, with commas between its cells. A smaller row is only an index that stands far off. */
function rowsIn(glyphs: Glyphs, write: Write): string[] {
  const rows = rowsOf(fragmentsOf(glyphs, false));
  const sizes = rows.map((row) => Math.max(...row.map(({ size }) => size)));
  if (rows.length === 1 || Math.min(...sizes) < 0.87 * Math.max(...sizes))
    return [
      write(
        rows
          .flat()
          .sort((a, b) => a.left - b.left)
          .flatMap((cell) => cell.glyphs),
      ),
    ];
  return rows.map((row) => row.map((cell) => write(cell.glyphs)).join(", "));
}

function joined(sign: PlacedText, parts: Glyphs, text: string): PlacedText {
  const doubt = areaOf([sign, ...parts].map(boxOf));
  return { ...sign, text, left: doubt[0], right: doubt[2], doubt };
}

function takeWhile(glyphs: Glyphs, holds: (glyph: PlacedText) => boolean): Glyphs {
  const end = glyphs.findIndex((glyph) => !holds(glyph));
  return end < 0 ? glyphs : glyphs.slice(0, end);
}
