/** Reads the text that a student sees on the pages of a PDF. */
import type { PDFDocumentProxy, PDFPageProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { legibleToGraders, legibleToStudents, white } from "#shared/html/legibility.ts";
import { type Area, drawingOf, type Glyph } from "../visible/pdf-drawing.ts";
import { hasRoom, sortedGlyphs } from "../visible/pdf-page.ts";
import { type Box, contains, overlaps } from "../visible/pdf-paths.ts";
import { withComposedSigns } from "./composed-signs.ts";
import { boxOf } from "./glyphs.ts";
import type { Line } from "./layout.ts";
import { linesOf } from "./pdf-text.ts";

/** One file, opened twice. Decoding pictures takes far longer than reading text, so it's only done where it matters. */
export interface OpenPdf {
  readonly withoutPictures: PDFDocumentProxy;
  withPictures(): Promise<PDFDocumentProxy>;
}

/** A scan can have a little real text, such as a stamp of the scanner's app. */
export const scanCharactersMax = 100;
/** How many of the shapes drawn just before a glyph are searched for its outline. That's enough for the letters of one line. */
const outlinesMax = 200;

/** Returns a function that reads one page after the other. `hidden` is what it left out. */
export function pageReader(pdf: OpenPdf, layers: { isVisible(layer: object): boolean }) {
  const drawn = (page: PDFPageProxy) => drawingOf(page, (layer) => layers.isVisible(layer));
  const isInkless = (glyph: Glyph) =>
    glyph.paints.every(({ opacity }) => opacity === 0) && !glyph.isSwitchedOff;
  let wasScan = false;
  return async (number: number): Promise<{ lines: Line[]; hidden: Glyph[] }> => {
    let drawing = await onPage(pdf.withoutPictures, number, drawn);
    if (drawing === null) return { lines: [], hidden: [] };
    let { shown, hidden } = sortedGlyphs(drawing, legibleToStudents);
    const isScan = wasScan && shown.length < scanCharactersMax;
    // Text that seems hidden may be white text on a photo, so read the page again with its pictures.
    if (!isScan && hidden.some((glyph) => hasRoom(glyph, legibleToStudents))) {
      drawing = (await onPage(await pdf.withPictures(), number, drawn)) ?? drawing;
      ({ shown, hidden } = sortedGlyphs(drawing, legibleToStudents));
    }
    // Scanners put invisible text over the picture of each word, and so do slides with effects.
    const pictures = drawing.areas.filter(({ color }) => color === null);
    const { rules, areas } = drawing;
    const isOnPicture = ({ center }: Glyph) => isScan || pictures.some(({ box }) => contains(box, center));
    const { layer = [], rest = [] } = Object.groupBy(hidden, (glyph) =>
      (isInkless(glyph) ? isOnPicture(glyph) || isOutlined(glyph, areas) : isOnHatching(glyph, rules))
        ? "layer"
        : "rest",
    );
    wasScan = shown.length < scanCharactersMax && layer.length > scanCharactersMax;
    const glyphs = [...shown, ...layer].sort((a, b) => a.order - b.order);
    const signs = withComposedSigns(glyphs, rules, drawing.slants);
    return { lines: linesOf(signs, rules, number, drawing.shapes), hidden: rest };
  };
}

/** Chrome draws bold type that a font doesn't have as shapes, and then writes the text over them without ink. */
function isOutlined(glyph: Glyph, areas: readonly Area[]): boolean {
  const { center, size, depth } = glyph;
  return areas.slice(Math.max(0, depth - outlinesMax), depth).some(({ box, color, isSolid }) => {
    const height = (box[3] - box[1]) / size;
    const isInk = !isSolid && color !== null && !legibleToGraders.blendsIn(color, white);
    return (
      isInk && height > 0.3 && height < 1.5 && overlaps(box, [glyph.left, center[1], glyph.right, center[1]])
    );
  });
}

/** Some programs draw a gradient as hundreds of thin lines. */
function isOnHatching(glyph: Glyph, rules: readonly Box[]): boolean {
  const area = boxOf(glyph);
  return (
    glyph.paints.length > 0 &&
    hasRoom(glyph, legibleToStudents) &&
    rules.filter((rule) => overlaps(rule, area)).length > 4
  );
}

/** Null if the page can't be read. */
export async function onPage<T>(
  document: PDFDocumentProxy,
  number: number,
  read: (page: PDFPageProxy) => Promise<T>,
): Promise<T | null> {
  const page = await document.getPage(number).catch(() => null);
  const found = page === null ? null : await read(page).catch(() => null);
  page?.cleanup();
  return found;
}
