/** The process behind `cutPages`. */
import { PDFiumLibrary } from "@hyzyla/pdfium";
import { nextInput, serveReader } from "../far-side.ts";
import { type Bitmap, drawPage, pngOf } from "./bitmap.ts";
import type { Cut } from "./cut.ts";
import { withLineNumbers } from "./line-numbers.ts";

/** The resolution of a cut. It's high enough to look sharp on a phone, even when zoomed in. */
const pixelsPerPoint = 2.5;
/** The most pixels on a side of a picture for a model. Providers scale larger pictures down, which would shrink the line numbers too. */
const sideMaxForModel = 1_700;
/** In points, above and below the ink. */
const margin = 4;

await serveReader(async function* (bytes) {
  const document = await (await PDFiumLibrary.init()).loadDocument(bytes);
  let drawn = null as { readonly page: number; readonly bitmap: Bitmap } | null;
  for (let cut = await nextInput<Cut>(); cut !== null; cut = await nextInput<Cut>()) {
    if (drawn?.page !== cut.page)
      drawn = {
        page: cut.page,
        bitmap: await drawPage(document, cut.page, pixelsPerPoint, cut.lineTops && sideMaxForModel),
      };
    const bitmap = drawn.bitmap.without(cut.blanks ?? []);
    if (cut.lineTops !== undefined) {
      const { top, bottom, lineTops } = cut;
      const shares = lineTops.map((each) => (each - top) / (bottom - top));
      yield pngOf(withLineNumbers(bitmap.crop(cut), shares));
      continue;
    }
    const { top, bottom } = bitmap.inked(cut) ?? { top: cut.top, bottom: cut.top };
    // All cuts of a column are equally wide, so that their print is equally large.
    const trimmed = { top: Math.max(cut.top, top - margin), bottom: Math.min(cut.bottom, bottom + margin) };
    yield pngOf(bitmap.crop({ ...cut, ...trimmed }));
  }
});
