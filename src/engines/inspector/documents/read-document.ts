/** Converts an Office document or a web page to HTML that runs nothing and loads nothing. */
import { decodeText } from "#base/text-kinds.ts";
import type { DocumentFormat } from "./formats.ts";
import { cleaned, htmlBytesMax } from "./html.ts";
import { readOpenPresentation, readOpenSheets, readOpenText } from "./open-document.ts";
import { type DocumentParts, openParts, TooMuchInside } from "./parts.ts";
import { readSheets } from "./sheets.ts";
import { readSlides } from "./slides.ts";
import { readWord } from "./word.ts";

export interface ReadHtml {
  readonly html: string;
  /** Whether something is missing that readers would want: rows beyond a limit, unsupported images. */
  readonly isCut: boolean;
}

export type ReadFormat = (document: {
  readonly archive: Buffer;
  readonly parts: DocumentParts;
}) => Promise<ReadHtml>;

const readers: Readonly<Record<Exclude<DocumentFormat, "html">, ReadFormat>> = {
  docx: readWord,
  pptx: readSlides,
  xlsx: readSheets,
  odt: readOpenText,
  odp: readOpenPresentation,
  ods: readOpenSheets,
};

/** Throws if the document does not have this format. */
export async function readDocumentBytes(archive: Buffer, format: DocumentFormat): Promise<ReadHtml> {
  const read =
    format === "html"
      ? { html: cleaned(decodeText(archive)), isCut: false }
      : // Opened first for every format, to find an archive that is too large before anything is unpacked.
        await readers[format]({ archive, parts: await openParts(archive) });
  if (read.html.length > htmlBytesMax) throw new TooMuchInside("it contains more than a page can show");
  return read;
}
