/** Reads the pages of a PDF: their text, and by OCR those that are only a picture. */

import { isWorthMentioning } from "#shared/html/legibility.ts";
import { handOver, isTimeShort, type Read, sendPassages } from "../far-side.ts";
import { textBytesMax } from "../port.ts";
import { blocksOfPdf } from "./deck.ts";
import { type Line, type PrintedPage, usualSize } from "./layout.ts";
import { recognize } from "./ocr.ts";
import { type OpenPdf, onPage, pageReader, scanCharactersMax } from "./page-reader.ts";
import { scanIdsOf, scansOf } from "./pdf-scans.ts";
import { outlineOf } from "./pdf-text.ts";

export const charactersIn = (lines: readonly Line[]) => lines.reduce((sum, { text }) => sum + text.length, 0);

const hasFormula = ({ picture, markdown, cells = [] }: Line) =>
  picture !== "figure" && [markdown, ...cells.flat()].some((text) => text.includes("](image:page-"));

/** Sends the passages to the parent. If a page can't be read, the others still are. */
export async function readPdf(pdf: OpenPdf, withOcr: boolean, pagesMax: number): Promise<Read> {
  const document = pdf.withoutPictures;
  const read = pageReader(pdf, await document.getOptionalContentConfig());
  const outline = await outlineOf(document);
  const labels = await document.getPageLabels().catch(() => null);
  let hasHiddenText = false;
  const pages: (PrintedPage & { lines: Line[] })[] = [];
  let characters = 0;
  const last = Math.min(document.numPages, pagesMax);
  for (let number = 1; number <= last && characters < textBytesMax && !isTimeShort(); number++) {
    const { lines, hidden } = await read(number);
    hasHiddenText ||= isWorthMentioning(hidden.map(({ text }) => text).join(""));
    characters += charactersIn(lines);
    const size = await onPage(document, number, async (page) => page.getViewport({ scale: 1 }));
    pages.push({
      number,
      label: labels?.[number - 1],
      size: size ?? undefined,
      lines,
      outline: outline.get(number) ?? new Map(),
    });
  }
  const bodySize = usualSize(pages.flatMap(({ lines }) => lines)) || undefined;
  let isCut = pages.length < document.numPages;
  let hasScans = false;
  for (const { number, lines } of pages.filter((page) => charactersIn(page.lines) < scanCharactersMax)) {
    isCut ||= isTimeShort();
    if (isCut || hasScans) break;
    if (!withOcr) hasScans = Boolean((await onPage(await pdf.withPictures(), number, scanIdsOf))?.length);
    else
      for (const scan of (await onPage(await pdf.withPictures(), number, scansOf)) ?? []) {
        for (const line of (await recognize(scan, bodySize)).lines)
          lines.push({ ...line, isRecognized: true });
        // Lets the parent stop us if the file was deleted in the meantime.
        await handOver([]);
      }
  }
  const formulaPages = pages.filter(({ lines }) => lines.some(hasFormula)).map(({ number }) => number);
  return sendPassages(blocksOfPdf(pages), { hasScans, isCut, remarks: { hasHiddenText }, formulaPages });
}
