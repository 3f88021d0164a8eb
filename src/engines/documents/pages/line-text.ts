/** Writes a line of glyphs as text: with its spaces, superscripts, bold terms, code and struck words. */

import type { Script } from "#shared/html/characters.ts";
import { plainInlineText } from "#shared/text/plain-text.ts";
import { asCodeSpan, asMarkdown, between } from "../passages/blocks.ts";
import { asScript, asStruck } from "../passages/formatting.ts";
import type { Box } from "../visible/pdf-paths.ts";
import { areaOf, asPicture, isMath } from "./formulas.ts";
import type { PlacedText } from "./glyphs.ts";
import { type Line, usualSize } from "./layout.ts";
import { inLogicalOrder } from "./right-to-left.ts";

export interface PageFacts {
  /** Null if no pictures are wanted. */
  readonly number: number | null;
  readonly isRightToLeft: boolean;
}

interface Run {
  readonly text: string;
  readonly look: "plain" | "bold" | "monospace";
  readonly script: Script | null;
  readonly isStruck: boolean;
  readonly doubt: Box | undefined;
}

/** Scripts without spaces between words. Justified lines have gaps between their characters. */
const unspaced = /[\u2e80-\u9fff\uff00-\uffef]/;

/** `glyphs` go from left to right. */
export function lineOf(glyphs: readonly PlacedText[], page: PageFacts): Line {
  const size = bodySizeOf(glyphs);
  const scripts = scriptsOf(glyphs);
  const visual = glyphs.flatMap((glyph, at): Run[] => {
    const { isStruck = false, doubt } = glyph;
    const run = { text: glyph.text, look: lookOf(glyph), script: scripts[at] ?? null, isStruck, doubt };
    const gap = gapBetween(glyphs[at - 1], glyph);
    return gap === "" ? [run] : [{ ...run, text: gap, doubt: undefined }, run];
  });
  const runs = joinedRuns(inLogicalOrder(visual, page.isRightToLeft));
  const prose = glyphs.filter((glyph) => lookOf(glyph) !== "monospace");
  const isMonospace = prose.length === 0;
  const texts = runs.map((run) =>
    run.script === null && !run.isStruck ? run.text : plainInlineText(markdownOf(run, null)),
  );
  const text = texts.join("").trim();
  const parts = runs.map((run) => markdownOf(isMonospace ? { ...run, look: "plain" } : run, page.number));
  return {
    text,
    markdown: parts.join("").trim(),
    left: glyphs[0]?.left ?? 0,
    right: glyphs.at(-1)?.right ?? 0,
    baseline:
      (glyphs.find((glyph, at) => glyph.size === size && scripts[at] === null) ?? glyphs[0])?.baseline ?? 0,
    size: isMonospace ? size : usualSize(prose.filter((glyph) => glyph.size > 0.8 * size)) || size,
    isMonospace,
  };
}

/** The largest size that isn't just one large sign. Indexes can outnumber the letters that they belong to. */
function bodySizeOf(glyphs: readonly PlacedText[]): number {
  const sizes = glyphs.map(({ size }) => size).sort((a, b) => b - a);
  return sizes[Math.floor(sizes.length / 6)] ?? 0;
}

function scriptsOf(glyphs: readonly PlacedText[]): (Script | null)[] {
  const size = bodySizeOf(glyphs);
  const isFull = (glyph: PlacedText) => glyph.size > 0.87 * size;
  const baselines = glyphs.filter(isFull).map(({ baseline }) => baseline);
  const usual = baselines.toSorted((a, b) => a - b)[baselines.length >> 1] ?? 0;
  // The text layer of a scan goes up and down.
  const isLevel =
    baselines.filter((each) => Math.abs(each - usual) < 0.02 * size).length > 0.6 * baselines.length;
  return glyphs.map((glyph) => {
    const rise = (usual - glyph.baseline) / size;
    if (!isLevel || glyph.doubt !== undefined || /[•◦▪■●]/.test(glyph.text)) return null;
    if (rise > (isFull(glyph) ? 0.28 : 0.2)) return "sup";
    return rise < (isFull(glyph) ? -0.24 : -0.07) ? "sub" : null;
  });
}

export function lookOf(glyph: PlacedText): Run["look"] {
  const { font, text } = glyph;
  if (isMath(glyph)) return "plain";
  // Chinese, Japanese and Korean characters all have the same width in any font, and so has a font with only a bullet.
  if (font.isMonospace && !/[\u2022\u25a0-\u2bff\u2e80-\ud7af\uff00-\uffef]/.test(text)) return "monospace";
  return /bold|cmbx|cmssbx|sfbx|sfsx/i.test(font.name) ? "bold" : "plain";
}

function gapBetween(before: PlacedText | undefined, glyph: PlacedText): string {
  if (before === undefined) return "";
  const gap = (glyph.left - before.right) / Math.max(glyph.size, before.size);
  const isUnspaced = unspaced.test(before.text) && unspaced.test(glyph.text);
  const gapMin = glyph.isAfterSpace ? 0.04 : isUnspaced ? 0.6 : 0.135;
  // Otherwise 2½ would become 21/2.
  const isMixedNumber = glyph.doubt !== undefined && /\d$/.test(before.text) && /^\d/.test(glyph.text);
  if (gap < gapMin && !isMixedNumber) return "";
  const isCode = lookOf(glyph) === "monospace" && lookOf(before) === "monospace";
  return " ".repeat(isCode ? Math.min(Math.round(gap / 0.6) || 1, 40) : 1);
}

/** Spaces go with the run before them. */
function joinedRuns(characters: readonly Run[]): Run[] {
  const runs: Run[] = [];
  for (const next of characters) {
    const last = runs.at(-1);
    const isAlike =
      last?.look === next.look &&
      last.script === next.script &&
      last.isStruck === next.isStruck &&
      (last.doubt === undefined) === (next.doubt === undefined);
    if (last === undefined || !(isAlike || /^ +$/.test(next.text))) runs.push(next);
    else {
      const doubt = last.doubt && next.doubt ? areaOf([last.doubt, next.doubt]) : last.doubt;
      runs[runs.length - 1] = { ...last, text: last.text + next.text, doubt };
    }
  }
  return runs.map((run) => ({ ...run, text: run.text.normalize("NFC") }));
}

function markdownOf({ text, look, script, isStruck, doubt }: Run, page: number | null): string {
  if (doubt !== undefined && page !== null)
    return asPicture(text.trim(), page, areaOf([doubt], 1)) + (text.endsWith(" ") ? " " : "");
  const escaped = asMarkdown(text);
  const styled = look === "monospace" ? asCodeSpan(text) : between(look === "bold" ? "**" : "", escaped);
  const markdown = script === null ? styled : asScript(script, escaped);
  return isStruck ? asStruck(markdown) : markdown;
}
