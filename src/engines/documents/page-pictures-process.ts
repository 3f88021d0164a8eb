/** The process behind `pagePictures`. It uses PDFium, Chrome's renderer, as WebAssembly: pdf.js would need a native canvas. */
import { PDFiumLibrary } from "@hyzyla/pdfium";
import { encode } from "fast-png";
import { readerArguments, serveReader } from "./far-side.ts";

await serveReader(async function* (bytes) {
  const [pixels = 1, ...numbers] = readerArguments().map(Number);
  const document = await (await PDFiumLibrary.init()).loadDocument(bytes);
  for (const number of numbers) {
    if (number > document.getPageCount()) throw new RangeError(`it has no page ${number}`);
    const page = document.getPage(number - 1);
    const { originalWidth, originalHeight } = page.getOriginalSize();
    const scale = pixels / Math.max(originalWidth, originalHeight);
    const { width, height, data } = await page.render({ scale, colorSpace: "RGBA", transparent: false });
    page.close();
    yield encode({ width, height, data });
  }
});
