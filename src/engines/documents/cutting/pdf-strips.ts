/** Divides the pages of a PDF into strips. Text says where lines are, and pixels say where a cut goes through no ink. */
import { PDFiumLibrary } from "@hyzyla/pdfium";
import { legibleToStudents } from "#shared/html/legibility.ts";
import { type Fragment, fragmentsOf } from "../pages/fragments.ts";
import { charactersOf } from "../pages/glyphs.ts";
import { openPdf } from "../pages/open-pdf.ts";
import { onPage } from "../pages/page-reader.ts";
import { isRightToLeft } from "../pages/right-to-left.ts";
import { drawingOf } from "../visible/pdf-drawing.ts";
import { sortedGlyphs } from "../visible/pdf-page.ts";
import { type Bitmap, type Box, drawPage, pngOf } from "./bitmap.ts";
import { type Picture, stripLimits } from "./cut.ts";
import { type Drawings, drawingsOf } from "./drawings.ts";
import { withRunningHeads } from "./running-heads.ts";
import type { Strip, StrippedFile } from "./strips.ts";
import { withUpperRows } from "./tall-formulas.ts";
import { linesOf, type TextLine } from "./text-lines.ts";

const pixelsPerPoint = 1.6;
/** In points, left and right of the ink. */
const margin = 4;
/** On a scan, rows of handwriting are at least this many points apart. */
const scanGapMin = 3;
/**
 * The smallest height of a strip, as a share of the page's height. A thinner band of ink, such as an exponent, stays with its
 * neighbor.
 */
const stripHeightMin = 0.013;
/** A page with fewer characters, and with ink on this share of it that is no text, is a scan. */
const scanCharactersMax = 60;
const scanInkMin = 0.01;

/** Yields the picture of each page. Null if there are too many. */
export async function* stripsOfPdf(bytes: Buffer): AsyncGenerator<Picture, StrippedFile | null> {
  const text = await openPdf(bytes.length, 1);
  if (text.numPages > stripLimits.pages) return null;
  const layers = await text.getOptionalContentConfig();
  const drawn = await (await PDFiumLibrary.init()).loadDocument(bytes);
  const file: StrippedFile = { strips: [], pages: [], figures: [] };
  for (let page = 1; page <= text.numPages; page++) {
    const bitmap = await drawPage(drawn, page, pixelsPerPoint);
    const { width, height } = bitmap;
    const whole = { left: 0, top: 0, right: width, bottom: height };
    const picture = pngOf(bitmap.crop(whole));
    yield picture;
    const drawing = await onPage(text, page, (each) => drawingOf(each, (layer) => layers.isVisible(layer)));
    const upright =
      drawing === null
        ? []
        : sortedGlyphs(drawing, legibleToStudents).shown.filter(({ angle }) => angle === 0);
    const glyphs = charactersOf(upright, drawing?.rules ?? []);
    const direction = { number: null, isRightToLeft: isRightToLeft(glyphs) };
    const fragments = fragmentsOf(glyphs, direction.isRightToLeft);
    const drawings = drawingsOf(bitmap, fragments);
    const isScan =
      glyphs.length < scanCharactersMax && drawings.inkIn(whole, false) > scanInkMin * width * height;
    file.pages.push({ imageId: picture.imageId, width, height, isScan });
    if (!isScan) file.figures.push(...drawings.figures.map((figure) => ({ ...figure, page })));
    const columns = columnsOf(fragments, width, direction.isRightToLeft);
    for (const column of direction.isRightToLeft ? columns.toReversed() : columns) {
      const lines = withUpperRows(linesOf(column.fragments, direction), bitmap, direction);
      file.strips.push(
        ...stripsOfColumn({ ...column, lines }, { page, bitmap, drawings, isScan, ...direction }),
      );
    }
  }
  return { ...file, strips: withRunningHeads(file) };
}

interface Column {
  readonly fragments: readonly Fragment[];
  readonly left: number;
  readonly right: number;
}

/** The columns of a page. There are two if both halves have many long lines and few lines cross the middle. */
function columnsOf(fragments: readonly Fragment[], width: number, isRightToLeft: boolean): Column[] {
  const long = fragments.filter(({ left, right }) => right - left > width / 4);
  const starts = long.map(({ left }) => left).filter((left) => left > 0.45 * width);
  const sidesOf = (start: number) => ({
    before: long.filter(({ right }) => right < start - margin),
    after: long.filter(({ left }) => left > start - margin),
  });
  // A line can seem to begin in the left column, such as after the number of a formula. So the split that most lines fit wins.
  const [{ before, after } = sidesOf(Infinity)] = starts
    .map(sidesOf)
    .sort((one, other) => other.before.length + other.after.length - one.before.length - one.after.length);
  if (Math.min(before.length, after.length) < 6 || before.length + after.length < 0.8 * long.length)
    return [{ fragments, left: 0, right: width }];
  // A part's label can hang out into the gap between the columns.
  const leftEnd = Math.max(...before.map(({ right }) => right));
  const middle = Math.max(leftEnd, Math.min(...starts.filter((left) => left > leftEnd)) - margin);
  const glyphs = fragments.flatMap((fragment) => fragment.glyphs);
  return [
    { left: 0, right: middle },
    { left: middle, right: width },
  ].map((sides, at) => ({
    ...sides,
    fragments: fragmentsOf(
      glyphs.filter(({ left }) => Number(left >= middle) === at),
      isRightToLeft,
    ),
  }));
}

interface Page extends Readonly<Record<"isScan" | "isRightToLeft", boolean>> {
  readonly page: number;
  readonly bitmap: Bitmap;
  readonly drawings: Drawings;
}

/** A strip begins at each line, and wherever other ink begins after a gap. */
function stripsOfColumn(
  column: Column & { readonly lines: readonly TextLine[] },
  { page, bitmap, drawings, isScan, isRightToLeft }: Page,
): Strip[] {
  const { lines } = column;
  const inked = bitmap.inked({ ...column, top: 0, bottom: bitmap.height });
  if (inked === null) return [];
  const sides = {
    page,
    left: Math.max(column.left, inked.left - margin),
    right: Math.min(column.right, inked.right + margin),
  };
  const ink = bitmap.inkByRow(column.left, column.right);
  const first = Math.max(0, Math.floor(inked.top) - margin);
  const ofLines = lines.map((line, at) => {
    const { highest, size } = line;
    const above = Math.max(first, lines[at - 1]?.lowest ?? 0, highest - 3 * size);
    const isFirst = at === 0 && inked.top > highest - 2 * size;
    return { line, top: isFirst ? first : clearestRow(ink, above, highest - size / 2) };
  });
  const heightMin = stripHeightMin * bitmap.height;
  const isInLine = (row: number) =>
    ofLines.some(({ line, top }) => row > top - heightMin && row < line.lowest + line.size / 3);
  // Handwriting can begin right under a printed line, without a gap.
  const feet = ofLines.flatMap(({ line: { lowest, size } }, at) => {
    const top = lowest + size / 3;
    const hasRoom = lowest + 3 * size < (ofLines[at + 1]?.top ?? inked.bottom);
    const hasInk = (from: number, to: number) =>
      drawings.inkIn({ ...sides, top: lowest + from * size, bottom: lowest + to * size }, true) > 0;
    const isDrawnOn = hasInk(1 / 3, 1) && hasInk(2, 3);
    return hasRoom && isDrawnOn ? Math.max(Math.ceil(top), clearestRow(ink, top, lowest + size)) : [];
  });
  const others: number[] = [];
  for (const top of [first, ...feet, ...topsOfInk(ink)].sort((one, other) => one - other))
    if (!isInLine(top) && top >= (others.at(-1) ?? -Infinity) + heightMin) others.push(top);
  const starts = [...ofLines, ...others.map((top) => ({ line: null, top }))].sort(
    (one, other) => one.top - other.top,
  );
  /**
   * Whether a cut at `top` would go through ink. A rule in the margin before the line doesn't count, nor does a frame. Always
   * false for a scan, which has ink in almost every row.
   */
  const cutsInk = (top: number, start: Box) => {
    const left = isRightToLeft ? inked.left + margin : start.left;
    const right = isRightToLeft ? start.right : inked.right - margin;
    const hasInk = (row: number) => bitmap.inked({ left, right, top: row, bottom: row + 1 }) !== null;
    return !isScan && hasInk(top - 1) && hasInk(top);
  };
  return starts.map(({ line, top }, at) => {
    const bottom = starts[at + 1]?.top ?? Math.min(bitmap.height, Math.ceil(inked.bottom) + margin);
    const area = { ...sides, top: at === 0 ? Math.min(top, first) : top, bottom };
    const start = line?.start ?? withoutSpecks(area, bitmap);
    return {
      text: line?.text ?? "",
      style: line?.style ?? "plain",
      indent: Math.round(isRightToLeft ? column.right - start.right : start.left - column.left),
      markdown: "",
      area,
      ...(line && { prose: line.prose, baseline: Math.round(line.baseline), size: Math.round(line.size) }),
      ...(line?.font && { font: line.font }),
      ...(cutsInk(area.top, start) && { cutsInk: true }),
      hue: bitmap.hue(start),
      drawing: drawings.inkIn(area, line !== null && !isScan),
    };
  });
}

/** The part of a box that has all but a hundredth of its ink on either side. */
function withoutSpecks(box: Box, bitmap: Bitmap): Box {
  const xs: number[] = [];
  bitmap.eachInk(box, (x) => xs.push(x));
  const sorted = Float32Array.from(xs).sort();
  const specks = Math.floor(sorted.length / 100);
  return { ...box, left: sorted[specks] ?? box.left, right: sorted.at(-specks - 1) ?? box.right };
}

/** The middle of the longest run of rows with the least ink. In a frame, no row is blank. */
function clearestRow(ink: readonly number[], from: number, to: number): number {
  const start = Math.ceil(from);
  const rows = ink.slice(start, Math.max(start + 1, Math.ceil(to)));
  const least = Math.min(...rows);
  let [best, run] = [{ end: 0, length: 0 }, 0];
  for (const [at, amount] of rows.entries()) {
    run = amount <= 1.5 * least ? run + 1 : 0;
    if (run >= best.length) best = { end: at + 1, length: run };
  }
  return start + best.end - Math.min(margin, Math.ceil(best.length / 2));
}

/** Where ink begins after a gap. Rows with hardly any are a frame, or the noise of a scan. */
function topsOfInk(ink: readonly number[]): number[] {
  const sorted = ink.toSorted((one, other) => one - other);
  const [border = 0, usual = 0] = [sorted[ink.length >> 4], sorted.at(-(ink.length >> 4) - 1)];
  const noise = border + (usual - border) / 10;
  const rows = ink.flatMap((amount, row) => (amount > noise ? row : []));
  return rows.flatMap((row, at) => {
    const above = rows[at - 1] ?? row;
    return row - above > scanGapMin ? clearestRow(ink, above + 1, row) : [];
  });
}
