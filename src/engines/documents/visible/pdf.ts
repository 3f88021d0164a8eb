/** A PDF as a person sees it: without white, tiny, covered, invisible and off-page text, and with its scans. */
import type { PDFDocumentProxy, PDFPageProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { legibleToGraders, white } from "#shared/html/legibility.ts";
import { isTimeShort } from "../far-side.ts";
import { withComposedSigns } from "../pages/composed-signs.ts";
import { garbled } from "../pages/glyphs.ts";
import { blocksOfPages, type PrintedPage } from "../pages/layout.ts";
import { recognize } from "../pages/ocr.ts";
import { scanCharactersMax } from "../pages/page-reader.ts";
import { scansOf } from "../pages/pdf-scans.ts";
import { linesOf } from "../pages/pdf-text.ts";
import { charactersIn } from "../pages/read-pdf.ts";
import { type Area, drawingOf, type Glyph } from "./pdf-drawing.ts";
import { sortedGlyphs } from "./pdf-page.ts";
import { contains } from "./pdf-paths.ts";
import { charactersMax, type Seen, seen, textOfBlocks, uncheckedCharactersMin } from "./seen.ts";

/** A page with hardly any text and more lines than this is a sketch, or was written with a pen. */
const framePathLengthMax = 500;
/** More different characters than this can't be read in a square of half the font's size. */
const spotCharactersMax = 4;

/** If a page can't be read, the others still are. */
export async function seenInPdf(document: PDFDocumentProxy): Promise<Seen> {
  const layers = await document.getOptionalContentConfig();

  async function read(page: PDFPageProxy) {
    const drawing = await drawingOf(page, (layer) => layers.isVisible(layer));
    const { areas, rules, pathLength } = drawing;
    const { shown, hidden } = sortedGlyphs(drawing, legibleToGraders);
    const lines = linesOf(withComposedSigns(shown, rules, drawing.slants), rules);
    const isSparse = shown.length < scanCharactersMax;
    const scans = isSparse ? await scansOf(page) : [];
    const isDrawn =
      pathLength > framePathLengthMax || (shown.length === 0 && areas.some(({ color }) => color === null));
    let isLegible =
      !(isSparse && scans.length === 0 && isDrawn) &&
      shown.filter(({ text }) => garbled.test(text)).length <= shown.length / 5 &&
      !(await page.getAnnotations()).some(({ subtype }) => subtype === "Ink");
    for (const scan of scans) {
      const recognized = await recognize(scan);
      lines.push(...recognized.lines);
      isLegible &&= recognized.isLegible;
    }
    page.cleanup();
    // Scanners add the text that they recognize as an invisible layer. We neither trust it nor suspect it.
    const suspect = scans.length > 0 ? hidden.filter(({ paints }) => paints.length > 0) : hidden;
    return {
      lines,
      isLegible,
      uncheckedCharacters:
        shown.filter((glyph) => isInDoubt(glyph, areas)).length + crowdedCharactersIn(shown),
      hidden: linesOf(suspect)
        .map(({ text }) => text)
        .join(" "),
    };
  }

  const pages: PrintedPage[] = [];
  const hidden: string[] = [];
  const unreadable: string[] = [];
  let uncheckedCharacters = 0;
  for (let number = 1, characters = 0; number <= document.numPages; number++) {
    const page =
      characters > charactersMax || isTimeShort()
        ? null
        : await document
            .getPage(number)
            .then(read)
            .catch(() => null);
    if (!page?.isLegible) unreadable.push(`page ${number}`);
    if (page === null) continue;
    characters += charactersIn(page.lines);
    pages.push({ number, lines: page.lines, outline: new Map() });
    hidden.push(page.hidden);
    uncheckedCharacters += page.uncheckedCharacters;
  }
  return seen(textOfBlocks(blocksOfPages(pages)), hidden, unreadable, {
    isUnchecked: uncheckedCharacters >= uncheckedCharactersMin,
  });
}

/** Letters that are piled up into a blot, or that a font reads out of a single glyph. */
function crowdedCharactersIn(glyphs: readonly Glyph[]): number {
  const spots = Map.groupBy(glyphs, ({ center, extent }) => {
    const side = Math.round(extent) / 2;
    return String([side, ...center.map((at) => Math.floor(at / side))]);
  });
  return [...spots.values()]
    .map((spot) => spot.map(({ text }) => text).join(""))
    .filter((characters) => new Set(characters).size > spotCharactersMax)
    .join("").length;
}

/** We know only the boxes of pictures and shapes, so we can't tell whether they hide a glyph. */
function isInDoubt({ center, paints, depth, isAltered }: Glyph, areas: readonly Area[]): boolean {
  if (isAltered) return true;
  const ground = areas.findLastIndex(({ box, isSolid }) => isSolid && contains(box, center));
  const couldHide = (background: string | null) =>
    paints.every(
      ({ color, opacity }) =>
        color === null || background === null || legibleToGraders.blendsIn(color, background, opacity),
    );
  return (
    couldHide(areas[ground]?.color ?? white) ||
    areas.some(
      ({ box, color, opacity }, at) =>
        at > ground && contains(box, center) && (at < depth ? couldHide(color) : opacity > 0.5),
    )
  );
}
