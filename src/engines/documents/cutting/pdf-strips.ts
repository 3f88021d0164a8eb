/** Divides the pages of a PDF into strips. Text says where lines are, and pixels say where a cut goes through no ink. */
import { PDFiumLibrary } from "@hyzyla/pdfium";
import { legibleToStudents } from "#shared/html/legibility.ts";
import { type Fragment, fragmentsOf } from "../pages/fragments.ts";
import { charactersOf } from "../pages/glyphs.ts";
import { lineOf, lookOf } from "../pages/line-text.ts";
import { openPdf } from "../pages/open-pdf.ts";
import { onPage } from "../pages/page-reader.ts";
import { isRightToLeft } from "../pages/right-to-left.ts";
import { drawingOf } from "../visible/pdf-drawing.ts";
import { sortedGlyphs } from "../visible/pdf-page.ts";
import { type Bitmap, drawPage } from "./bitmap.ts";
import { type Picture, type Strip, type StrippedFile, stripLimits } from "./cut.ts";

const pixelsPerPoint = 1.6;
/** In points, left and right of the ink. */
const margin = 4;
/** Running heads and page numbers are within this share of the top or bottom. */
const edge = 0.13;
/** On a scan, rows of handwriting are at least this many points apart. */
const scanGapMin = 4;

/** Yields the picture of each page. Null if there are too many. */
export async function* stripsOfPdf(bytes: Buffer): AsyncGenerator<Picture, StrippedFile | null> {
  const text = await openPdf(bytes.length, 1);
  if (text.numPages > stripLimits.pages) return null;
  const layers = await text.getOptionalContentConfig();
  const drawn = await (await PDFiumLibrary.init()).loadDocument(bytes);
  const file: StrippedFile = { strips: [], pages: [] };
  for (let page = 1; page <= text.numPages; page++) {
    const bitmap = await drawPage(drawn, page, pixelsPerPoint);
    const { width, height } = bitmap;
    const picture = bitmap.png({ left: 0, top: 0, right: width, bottom: height });
    yield picture;
    file.pages.push({ imageId: picture.imageId, width, height });
    const drawing = await onPage(text, page, (each) => drawingOf(each, (layer) => layers.isVisible(layer)));
    const upright =
      drawing === null
        ? []
        : sortedGlyphs(drawing, legibleToStudents).shown.filter(({ angle }) => angle === 0);
    const glyphs = charactersOf(upright, drawing?.rules ?? []);
    const direction = { number: null, isRightToLeft: isRightToLeft(glyphs) };
    const columns = columnsOf(fragmentsOf(glyphs, direction.isRightToLeft), width);
    for (const column of direction.isRightToLeft ? columns.toReversed() : columns)
      file.strips.push(...stripsOfColumn(column, { page, bitmap, direction }));
  }
  return { ...file, strips: withoutRunningHeads(file) };
}

interface Column {
  readonly fragments: readonly Fragment[];
  readonly left: number;
  readonly right: number;
}

/** Two, if both halves have many long lines and few cross the middle. */
function columnsOf(fragments: readonly Fragment[], width: number): Column[] {
  const long = fragments.filter(({ left, right }) => right - left > width / 4);
  const middle = Math.min(...long.map(({ left }) => left).filter((left) => left > 0.45 * width)) - margin;
  const before = long.filter(({ right }) => right < middle).length;
  const after = long.filter(({ left }) => left > middle).length;
  if (Math.min(before, after) < 6 || before + after < 0.8 * long.length)
    return [{ fragments, left: 0, right: width }];
  return [
    { fragments: fragments.filter(({ left }) => left < middle), left: 0, right: middle },
    { fragments: fragments.filter(({ left }) => left >= middle), left: middle, right: width },
  ];
}

/** Numerators, limits and indexes stay with their line. */
function linesOf(fragments: readonly Fragment[]): Fragment[][] {
  const lines: Fragment[][] = [];
  for (const fragment of fragments.toSorted((one, other) => one.baseline - other.baseline)) {
    const last = lines.at(-1)?.at(-1);
    const startsHere = (line: readonly Fragment[]) =>
      line.some(
        ({ left, baseline, size }) =>
          Math.abs(left - fragment.left) < size &&
          fragment.baseline - baseline > size &&
          fragment.glyphs.length > 12,
      );
    if (
      last !== undefined &&
      fragment.baseline - last.baseline < 0.78 * Math.max(last.size, fragment.size) &&
      !startsHere(lines.at(-1) ?? [])
    )
      lines.at(-1)?.push(fragment);
    else lines.push([fragment]);
  }
  return lines;
}

function stripsOfColumn(
  column: Column,
  { page, bitmap, direction }: { page: number; bitmap: Bitmap; direction: Parameters<typeof lineOf>[1] },
): Strip[] {
  const inked = bitmap.inked({ ...column, top: 0, bottom: bitmap.height });
  if (inked === null) return [];
  const sides = {
    page,
    left: Math.max(column.left, inked.left - margin),
    right: Math.min(column.right, inked.right + margin),
  };
  const ink = bitmap.inkByRow(column.left, column.right);
  const lines = linesOf(column.fragments);
  const tops =
    lines.length === 0
      ? topsOfScan(ink)
      : lines.map(([first], at) => {
          const above = lines[at - 1]?.at(-1)?.baseline;
          const { baseline = 0, size = 0 } = first ?? {};
          return above === undefined
            ? Math.max(0, Math.floor(inked.top) - margin)
            : clearestRow(ink, Math.max(above, baseline - 3 * size), baseline - size / 2);
        });
  return tops.map((top, at) => {
    const fragments = (lines[at] ?? []).toSorted(
      (one, other) => (one.left - other.left) * (direction.isRightToLeft ? -1 : 1),
    );
    const [first] = fragments;
    const opening = first?.glyphs.at(direction.isRightToLeft ? -1 : 0);
    const start = direction.isRightToLeft
      ? column.right - (first?.right ?? 0)
      : (first?.left ?? 0) - column.left;
    return {
      text: fragments.map(({ glyphs }) => lineOf(glyphs, direction).text).join(" "),
      style: opening !== undefined && lookOf(opening) === "bold" ? "bold" : "plain",
      indent: Math.round(start),
      markdown: "",
      area: {
        ...sides,
        top,
        bottom: tops[at + 1] ?? Math.min(bitmap.height, Math.ceil(inked.bottom) + margin),
      },
    };
  });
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

/** Where ink begins after a gap. The instructor then marks the problems by hand. */
function topsOfScan(ink: readonly number[]): number[] {
  const noise = Math.max(...ink) / 50;
  return ink.flatMap((amount, row) =>
    amount > noise && ink.slice(Math.max(0, row - scanGapMin), row).every((above) => above <= noise)
      ? Math.max(0, row - scanGapMin / 2)
      : [],
  );
}

/** A page number is a line of digits at an edge. A running head is at the same height on another page. */
function withoutRunningHeads({ strips, pages }: StrippedFile): Strip[] {
  const byPage = Map.groupBy(strips, ({ area }) => area?.page);
  const atEdge = [...byPage.values()].flatMap((own) =>
    [...new Set([own[0], own[1], own.at(-2), own.at(-1)])].flatMap((strip) => {
      const share = (strip?.area?.top ?? 0) / (pages[(strip?.area?.page ?? 0) - 1]?.height ?? 1);
      return strip === undefined || strip.text === "" || (share > edge && share < 1 - edge) ? [] : strip;
    }),
  );
  // Only a number at either end can differ, and not in bold: each page of an exam may begin with "Problem" and its number.
  const keyOf = ({ text, style, area }: Strip) =>
    `${Math.round((area?.top ?? 0) / 6)} ${style === "bold" || text.split(" ").length < 3 ? text : text.replace(/^\d+ | \d+(?:(?: \p{L}+ | ?\/ ?)\d+)?$/u, "")}`;
  const copies = Map.groupBy(atEdge, keyOf);
  const isLastNumber = (strip: Strip) =>
    byPage.get(strip.area?.page)?.at(-1) === strip &&
    /^(?:\p{L}+\.? )?[\d\s/–-]+$/u.test(strip.text) &&
    strip.style !== "bold";
  const dropped = new Set(
    atEdge.filter(
      (strip) =>
        isLastNumber(strip) || (copies.get(keyOf(strip))?.length ?? 0) >= Math.max(2, pages.length / 3),
    ),
  );
  return strips.filter((strip) => !dropped.has(strip));
}
