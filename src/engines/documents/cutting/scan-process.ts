/** The process behind `withScannedText`. It's one of its own, because recognizing text takes most of a reader's memory. */
import { PDFiumLibrary } from "@hyzyla/pdfium";
import { isTimeShort, readerArguments, serveReader } from "../far-side.ts";
import { recognizeRows } from "../pages/ocr.ts";
import { drawPage } from "./bitmap.ts";
import type { ScannedLine } from "./scanned-text.ts";
import { proseOfScan } from "./text-lines.ts";

/** 180 dpi. */
const pixelsPerPoint = 2.5;
/** After this many pages in a row without a sentence, the file is taken for handwriting, which only costs time. */
const illegiblePagesMax = 2;

await serveReader(async function* (bytes): AsyncGenerator<ScannedLine[]> {
  const document = await (await PDFiumLibrary.init()).loadDocument(bytes);
  let illegible = 0;
  for (const page of readerArguments().map(Number)) {
    if (isTimeShort() || illegible === illegiblePagesMax) return;
    const bitmap = await drawPage(document, page, pixelsPerPoint);
    const { width, height, data } = bitmap.crop({
      left: 0,
      top: 0,
      right: bitmap.width,
      bottom: bitmap.height,
    });
    const gray = Buffer.alloc(width * height).map((_, at) => data[3 * at + 1] ?? 255);
    const points = (pixels: number) => Math.round((pixels * bitmap.width) / width);
    const rows = await recognizeRows(Buffer.concat([Buffer.from(`P5\n${width} ${height}\n255\n`), gray]));
    // A few words that were recognized in handwriting are mostly wrong.
    illegible = rows.some(({ text }) => /(?:\p{L}{3,30} ){3}/u.test(text)) ? 0 : illegible + 1;
    if (illegible > 0) continue;
    yield rows.map(({ text, bbox, baseline, rowAttributes }) => ({
      page,
      text: text.trim().slice(0, 400),
      prose: proseOfScan(text.trim()),
      indent: points(bbox.x0),
      baseline: points(baseline.y0),
      size: points(rowAttributes.rowHeight),
    }));
  }
});
