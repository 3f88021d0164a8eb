/** The process behind `cutPages`. */
import { PDFiumLibrary } from "@hyzyla/pdfium";
import { readerArguments, serveReader } from "../far-side.ts";
import { type Bitmap, drawPage } from "./bitmap.ts";
import type { PageArea } from "./cut.ts";

/** Sharp on a phone, also when it's enlarged. */
const pixelsPerPoint = 2.5;
/** In points, above and below the ink. */
const margin = 4;

await serveReader(async function* (bytes) {
  const document = await (await PDFiumLibrary.init()).loadDocument(bytes);
  let drawn = null as { readonly page: number; readonly bitmap: Bitmap } | null;
  for (const area of readerArguments().map((json): PageArea => JSON.parse(json))) {
    if (drawn?.page !== area.page)
      drawn = { page: area.page, bitmap: await drawPage(document, area.page, pixelsPerPoint) };
    const { top, bottom } = drawn.bitmap.inked(area) ?? { top: area.top, bottom: area.top };
    // All cuts of a column are equally wide, so that their print is equally large.
    yield drawn.bitmap.png({
      ...area,
      top: Math.max(area.top, top - margin),
      bottom: Math.min(area.bottom, bottom + margin),
    });
  }
});
