/** Reads the pages of a PDF: their text, and by OCR those that are only a picture. */
import type { PDFDocumentProxy, PDFPageProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { handOver, isTimeShort, type Read, sendPassages } from "../far-side.ts";
import { textBytesMax } from "../port.ts";
import { blocksOfPages, type Line, type PrintedPage, usualSize } from "./layout.ts";
import { recognize } from "./ocr.ts";
import { scanIdsOf, scansOf } from "./pdf-scans.ts";
import { lineReader, outlineOf } from "./pdf-text.ts";

/** A scan can have a little real text, such as a stamp of the scanner's app. */
export const scanCharactersMax = 100;

export const charactersIn = (lines: readonly Line[]) => lines.reduce((sum, { text }) => sum + text.length, 0);

/** Sends the passages to the parent. If a page can't be read, the others still are. */
export async function readPdf(document: PDFDocumentProxy, withOcr: boolean, pagesMax: number): Promise<Read> {
  async function onPage<T>(number: number, read: (page: PDFPageProxy) => Promise<T[]>): Promise<T[]> {
    const page = await document.getPage(number).catch(() => null);
    const found = page === null ? [] : await read(page).catch(() => []);
    page?.cleanup();
    return found;
  }
  const linesOf = lineReader();
  const outline = await outlineOf(document);
  const pages: (PrintedPage & { lines: Line[] })[] = [];
  let characters = 0;
  const last = Math.min(document.numPages, pagesMax);
  for (let number = 1; number <= last && characters < textBytesMax && !isTimeShort(); number++) {
    const lines = await onPage(number, linesOf);
    characters += charactersIn(lines);
    pages.push({ number, lines, outline: outline.get(number) ?? new Map() });
  }
  const bodySize = usualSize(pages.flatMap(({ lines }) => lines)) || undefined;
  let isCut = pages.length < document.numPages;
  let hasScans = false;
  for (const { number, lines } of pages.filter((page) => charactersIn(page.lines) < scanCharactersMax)) {
    isCut ||= isTimeShort();
    if (isCut || hasScans) break;
    if (!withOcr) hasScans = (await onPage(number, scanIdsOf)).length > 0;
    else
      for (const scan of await onPage(number, scansOf)) {
        lines.push(...(await recognize(scan, bodySize)).lines);
        // Lets the parent stop us if the file was deleted in the meantime.
        await handOver([]);
      }
  }
  return sendPassages(blocksOfPages(pages), { hasScans, isCut });
}
