/**
 * A process of the document reader that opens one PDF, passed as an open file, reports what it found or sends its
 * passages, and is killed. It only reads the parts that the PDF library needs, so the size of the file hardly matters.
 */

import { fstatSync } from "node:fs";
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { givenFileDescriptor } from "#base/workers/process.ts";
import { endInTime, type Read } from "./far-side.ts";
import { LockedError, openPdf } from "./pages/open-pdf.ts";
import type { Seen } from "./visible/seen.ts";

/** What the process found. */
export type Finding =
  | Read
  | Seen
  | { readonly kind: "pages"; readonly pages: number }
  | { readonly kind: "locked" | "empty" }
  | { readonly kind: "broken"; readonly reason: string };

const does = process.argv[3];
/** Opens this many pages, spread over the file, to check if they exist. */
const pagesOpenedMax = 50;
/** Enough pages to tell a title from the usual size of the text. */
const pagesSkimmedMax = 3;
/** Larger pictures are skipped. A page scanned at 600 dpi has 35 million pixels. */
const picturePixelsMax = 40_000_000;
/** Pictures up to this size are decoded even when only text is read, because they can be lines and letters. */
const iconPixelsMax = 40_000;

async function inspect(): Promise<Finding> {
  const bytes = fstatSync(givenFileDescriptor).size;
  if (bytes === 0) return { kind: "empty" };
  try {
    if (does === "see")
      return await (await import("./visible/pdf.ts")).seenInPdf(await openPdf(bytes, picturePixelsMax));
    // The changed parser limits a page's paths, and uses the text that the PDF claims for its glyphs (`ActualText`). Reading for
    // graders, above, doesn't use it, because a file can claim any text.
    if (does !== "look") await (await import("./pages/changed-parser.ts")).loadChangedParser();
    const document = await openPdf(bytes, iconPixelsMax);
    if (does !== "look") {
      const { readPdf } = await import("./pages/read-pdf.ts");
      let opened: Promise<PDFDocumentProxy> | undefined;
      const withPictures = () => {
        opened ??= openPdf(bytes, picturePixelsMax);
        return opened;
      };
      const pagesMax = does === "skim" ? pagesSkimmedMax : Infinity;
      return await readPdf({ withoutPictures: document, withPictures }, does === "scan", pagesMax);
    }
    await openPages(document);
    return { kind: "pages", pages: document.numPages };
  } catch (error) {
    const name = error instanceof Error ? error.name : "";
    if (error instanceof LockedError || name === "PasswordException") return { kind: "locked" };
    return { kind: "broken", reason: error instanceof Error ? error.message : String(error) };
  }
}

async function openPages(document: PDFDocumentProxy): Promise<void> {
  const step = Math.max(1, Math.ceil(document.numPages / pagesOpenedMax));
  for (let number = 1; number <= document.numPages; number += step) await document.getPage(number);
  if (document.numPages > 0) await document.getPage(document.numPages);
}

endInTime();
process.send?.(await inspect());
