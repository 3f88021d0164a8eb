/** Office documents and web pages, without what they hide. */

import { legibleToGraders } from "#shared/html/legibility.ts";
import type { DocumentFormat } from "../documents/formats.ts";
import { readDocumentBytes } from "../documents/read-document.ts";
import { blocksOfHtml } from "../passages/html.ts";
import { type Seen, seen, textOfBlocks } from "./seen.ts";

/** With less text for each picture, the work is probably in the pictures. */
const charactersPerPictureMin = 300;

/** Throws if the document doesn't have this format. */
export async function seenInDocument(file: Buffer, format: DocumentFormat): Promise<Seen> {
  // Other formats than Word's have ways to hide text that we don't follow.
  const {
    html,
    isCut,
    hidden,
    deck,
    isUnchecked = true,
  } = await readDocumentBytes(file, format, legibleToGraders);
  const pictures = html.match(/<img /g)?.length ?? 0;
  // Readers don't see the descriptions of pictures.
  const text = textOfBlocks(blocksOfHtml(html.replaceAll(/<img [^>]*>/g, " (picture) "), deck));
  if (isCut && (format === "xlsx" || format === "ods"))
    return seen(text, hidden, ["some rows"], { isUnchecked });
  if (isCut && format === "ipynb") return seen(text, hidden, ["long outputs"], { isUnchecked });
  return seen(text, hidden, isCut || text.length < pictures * charactersPerPictureMin ? ["pictures"] : [], {
    isUnchecked,
  });
}
