/** The lines and the outline of a PDF. */
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { Box, Shape } from "../visible/pdf-paths.ts";
import { type Figure, figuresIn } from "./figures.ts";
import { areaOf, asPicture, isMath, isWordless, withFractions } from "./formulas.ts";
import { type Fragment, fragmentsOf } from "./fragments.ts";
import { boxOf, charactersOf, type PlacedText } from "./glyphs.ts";
import { withLimits, withMatrices } from "./large-signs.ts";
import { type Line, titleKey, usualSize } from "./layout.ts";
import { lineOf, type PageFacts } from "./line-text.ts";
import { inReadingOrder, withInset } from "./reading-order.ts";
import { isRightToLeft } from "./right-to-left.ts";
import { ruledTablesIn } from "./ruled-tables.ts";
import type { Cell, Stretch } from "./tables.ts";

/**
 * The lines of a page in reading order. Text at other angles comes last. `rules` are its thin lines. With the page's
 * `number`, formulas become pictures, and so do the figures that its `shapes` make.
 */
export function linesOf(
  glyphs: readonly PlacedText[],
  rules: readonly Box[] = [],
  number: number | null = null,
  shapes: readonly Shape[] = [],
): Line[] {
  const byAngle = [...Map.groupBy(glyphs, ({ angle }) => angle)].sort(([, a], [, b]) => b.length - a.length);
  const directions = byAngle.map(([angle, some]) => {
    // Rules and pictures are on the upright page.
    const page = { number: angle === 0 ? number : null, isRightToLeft: isRightToLeft(some) };
    const layout = { rules: angle === 0 ? rules : [], isRightToLeft: page.isRightToLeft };
    const write = (part: readonly PlacedText[]) => lineOf(part, page).text;
    const signs = withLimits(charactersOf(some, layout.rules), layout.rules, write);
    return { page, layout, characters: withMatrices(withFractions(signs, layout.rules, write), write) };
  });
  const upright = directions.find(({ page }) => page.number !== null);
  const all = directions.flatMap(({ characters }) => characters);
  const figures = upright ? figuresIn(all, shapes, upright.layout) : [];
  const inFigures = new Set(figures.flatMap(({ labels }) => glyphsOf(labels)));
  return directions.flatMap(({ page, layout, characters }) => {
    const { tables, rest } = ruledTablesIn(
      characters.filter((glyph) => !inFigures.has(glyph)),
      layout,
    );
    let stretches = inReadingOrder(fragmentsOf(rest, page.isRightToLeft), layout);
    for (const { table, area } of tables) stretches = withInset(stretches, { table }, area);
    if (page === upright?.page)
      for (const figure of figures) stretches = withInset(stretches, { figure }, figure.area);
    return stretches.flatMap((stretch) => linesOfStretch(stretch, page));
  });
}

const glyphsOf = (fragments: readonly Fragment[]) => fragments.flatMap(({ glyphs }) => glyphs);

function linesOfStretch(stretch: Stretch, page: PageFacts): Line[] {
  if ("table" in stretch) return linesOfTable(stretch.table, page);
  if ("figure" in stretch) return linesOfFigure(stretch.figure, page);
  const glyphs = glyphsOf(stretch.row);
  const [line, math] = [lineOf(glyphs, page), glyphs.filter(isMath)];
  const isFormula = isWordless(glyphs) && (math.length >= 2 || math.some(({ doubt }) => doubt));
  if (!isFormula || page.number === null) return [line];
  const markdown = asPicture(line.text, page.number, areaOf(glyphs.map(boxOf), 0.25 * line.size));
  return [{ ...line, markdown, isMonospace: false, picture: "formula" }];
}

function linesOfFigure({ area, labels, axes }: Figure, page: PageFacts): Line[] {
  const lines = labels.map(({ glyphs }) => lineOf(glyphs, page));
  if (page.number === null) return lines;
  const [left, , right, baseline] = area;
  const text = lines.map((line) => line.text).join("; ");
  const inside = labels.flatMap((label, at) => (axes.includes(label) ? [] : (lines[at]?.text ?? [])));
  const line = { text, left, right, baseline, size: usualSize(lines), isMonospace: false };
  const markdown = asPicture(text, page.number, area);
  return [{ ...line, markdown, picture: "figure", withoutAxes: inside.join("; ") }];
}

function linesOfTable(table: readonly (readonly Cell[])[], page: PageFacts): Line[] {
  return table.map((row, at) => ({
    ...lineOf(glyphsOf(row.flatMap((cell) => cell.find(({ length }) => length > 0) ?? [])), page),
    isMonospace: false,
    isHead: at === 0,
    cells: row.map((cell) =>
      cell.filter(({ length }) => length > 0).map((line) => lineOf(glyphsOf(line), page).markdown),
    ),
  }));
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
