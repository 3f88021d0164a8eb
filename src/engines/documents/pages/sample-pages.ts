/** For tests: pieces of printed pages, and what is read from them. */
import { getDocument } from "pdfjs-dist/legacy/build/pdf.mjs";
import { passagesOfBlocks } from "../passages/passages.ts";
import { type Printed, printedPdf } from "../sample-pdfs.ts";
import { blocksOfPdf } from "./deck.ts";
import type { PrintedPage } from "./layout.ts";
import { pageReader } from "./page-reader.ts";

export async function passagesOf(
  pages: readonly (readonly Printed[])[],
  catalog = "",
  size?: PrintedPage["size"],
) {
  const loading = getDocument({
    data: new Uint8Array(printedPdf(pages, catalog)),
    fontExtraProperties: true,
    verbosity: 0,
  });
  const document = await loading.promise;
  const pdf = { withoutPictures: document, withPictures: async () => document };
  const read = pageReader(pdf, await document.getOptionalContentConfig());
  const labels = await document.getPageLabels();
  const printed: PrintedPage[] = [];
  for (let number = 1; number <= pages.length; number++)
    printed.push({
      number,
      size,
      label: labels?.[number - 1],
      lines: (await read(number)).lines,
      outline: new Map(),
    });
  await loading.destroy();
  return [...passagesOfBlocks(blocksOfPdf(printed))];
}

export const shown = async (...page: Printed[]) =>
  (await passagesOf([page])).map(({ markdown }) => markdown).join("\n\n");
export const lines = (texts: readonly string[], x = 60, y = 100) =>
  texts.map((text, at): Printed => [x, y + 13 * at, text]);
export const rule = (x: number, y: number, toX: number, toY = y) =>
  `0.5 w ${x} ${842 - y} m ${toX} ${842 - toY} l S`;
export const grid = (rows: readonly (readonly string[])[]) =>
  rows.flatMap((row, y) => row.map((cell, x): Printed => [60 + 120 * x, 110 + 16 * y, cell]));
