/** The lines and the outline of a PDF, from the scraps of text that pdf.js finds. */
import { type PDFDocumentProxy, type PDFPageProxy, Util } from "pdfjs-dist/legacy/build/pdf.mjs";
import { asCodeSpan, asMarkdown, between } from "../passages/blocks.ts";
import { type Line, titleKey, usualSize } from "./layout.ts";

type Look = "plain" | "bold" | "monospace";
export type Scrap = Omit<Line, "markdown" | "isMonospace"> & { readonly look: Look };

const pageCharactersMax = 100_000;
/** pdf.js only tells the names of fonts when it prepares to draw a page, which is slow. */
const fontLookupsMax = 8;

/** Returns a function that reads the pages of one PDF. */
export function lineReader(): (page: PDFPageProxy) => Promise<Line[]> {
  const fontNames = new Map<string, string>();
  let lookups = 0;
  return async (page) => {
    const { items, styles } = await page.getTextContent();
    const unknown = Object.keys(styles).filter((id) => !fontNames.has(id));
    if (unknown.length > 0 && lookups++ < fontLookupsMax) await page.getOperatorList().catch(() => null);
    for (const id of unknown) {
      const name = page.commonObjs.has(id) ? page.commonObjs.get(id)?.name : "";
      fontNames.set(id, `${styles[id]?.fontFamily} ${name}`);
    }
    const { transform } = page.getViewport({ scale: 1 });
    const scraps: Scrap[] = [];
    let characters = 0;
    for (const item of items) {
      if (!("str" in item) || item.str.trim() === "" || characters >= pageCharactersMax) continue;
      const text = item.str.slice(0, pageCharactersMax);
      characters += text.length;
      const [, , c = 0, d = 0, left = 0, baseline = 0] = Util.transform(transform, item.transform);
      const size = Math.max(1, Math.round(Math.hypot(c, d) * 2) / 2);
      const look = lookOf(fontNames.get(item.fontName) ?? "", text);
      scraps.push({ text, left, right: left + item.width, baseline, size, look });
    }
    return linesOf(scraps);
  };
}

/** Joins scraps that follow each other at the same height. */
export function linesOf(scraps: readonly Scrap[]): Line[] {
  const lines: Scrap[][] = [];
  for (const scrap of scraps) {
    const { baseline, size } = scrap;
    const start = lines.at(-1)?.[0];
    if (start === undefined || Math.abs(baseline - start.baseline) > 0.55 * Math.max(size, start.size))
      lines.push([]);
    lines.at(-1)?.push(scrap);
  }
  return lines.map(lineOf);
}

function lookOf(font: string, text: string): Look {
  // Chinese, Japanese and Korean characters all have the same width in any font, and so has a font with only a bullet.
  if (
    /mono(?!type)|courier|consolas|menlo|cmtt|sftt/i.test(font) &&
    /[!-~]/.test(text) &&
    !/[\u3000-\ud7af]/.test(text)
  )
    return "monospace";
  return /bold|cmbx|sfbx/i.test(font) ? "bold" : "plain";
}

function lineOf(scraps: readonly Scrap[]): Line {
  const runs: { look: Look; text: string }[] = [];
  for (const [at, scrap] of scraps.entries()) {
    const text = gapBetween(scraps[at - 1], scrap) + scrap.text;
    const last = runs.at(-1);
    if (last?.look === scrap.look) last.text += text;
    else runs.push({ look: scrap.look, text });
  }
  const prose = scraps.filter(({ look }) => look !== "monospace");
  const marked = runs.map(({ look, text }) =>
    look === "monospace" && prose.length > 0
      ? asCodeSpan(text)
      : between(look === "bold" ? "**" : "", asMarkdown(text)),
  );
  return {
    text: runs
      .map(({ text }) => text)
      .join("")
      .trim(),
    markdown: marked.join("").trim(),
    left: scraps[0]?.left ?? 0,
    right: scraps.at(-1)?.right ?? 0,
    baseline: scraps[0]?.baseline ?? 0,
    size: usualSize(prose.length > 0 ? prose : scraps),
    isMonospace: prose.length === 0,
  };
}

function gapBetween(before: Scrap | undefined, scrap: Scrap): string {
  if (before === undefined) return "";
  // Text can run in both directions.
  const gap = Math.max(scrap.left - before.right, before.left - scrap.right) / scrap.size;
  if (gap > 0.12)
    return " ".repeat(scrap.look === "monospace" ? Math.min(Math.round(gap / 0.6) || 1, 40) : 1);
  // Otherwise 10² would become 102.
  return scrap.size < before.size && before.baseline - scrap.baseline > 0.25 * before.size ? "^" : "";
}

/** For each page number, the levels of the outline's titles. Entries that lead nowhere are skipped. */
export async function outlineOf(document: PDFDocumentProxy): Promise<Map<number, Map<string, number>>> {
  const byPage = new Map<number, Map<string, number>>();
  async function add(entries: Awaited<ReturnType<PDFDocumentProxy["getOutline"]>> | null, level: number) {
    for (const { title, dest, items } of entries ?? []) {
      const target = typeof dest === "string" ? await document.getDestination(dest).catch(() => null) : dest;
      const index = await document.getPageIndex(target?.[0]).catch(() => null);
      const key = titleKey(title);
      if (index !== null && key !== "" && !byPage.get(index + 1)?.has(key))
        byPage.set(index + 1, (byPage.get(index + 1) ?? new Map()).set(key, level));
      if (level < 6) await add(items, level + 1);
    }
  }
  await add(await document.getOutline().catch(() => null), 1);
  return byPage;
}
