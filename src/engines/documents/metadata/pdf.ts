/** Removes a PDF's properties, attachments, earlier revisions and the authors of its comments and photos. */
import {
  PDFArray,
  PDFDict,
  PDFDocument,
  PDFName,
  type PDFObject,
  PDFRawStream,
  PDFRef,
} from "@cantoo/pdf-lib";
import { cleanImage } from "./image.ts";

/** XMP, programs' private data, attached files, and what pdfTeX records about included figures. */
const privateKeys = ["Metadata", "PieceInfo", "EmbeddedFiles", "AF", "FS", "PTEX.FileName", "PTEX.InfoDict"];

export async function cleanPdf(bytes: Buffer): Promise<Uint8Array> {
  // An empty password opens files that only restrict editing.
  const pdf = await PDFDocument.load(bytes, { updateMetadata: false, password: "" });
  const { context } = pdf;
  const root = context.getObjectRef(pdf.catalog) ?? context.register(pdf.catalog);
  context.trailerInfo = { Root: root };
  const reached = new Set<PDFObject | undefined>([root]);
  for (const object of reached) {
    if (object instanceof PDFDict) cleanDictionary(object);
    for (const child of object instanceof PDFRef ? [context.lookup(object)] : childrenOf(object))
      reached.add(child);
  }
  for (const [ref, object] of context.enumerateIndirectObjects()) {
    if (!reached.has(ref)) context.delete(ref);
    else if (
      object instanceof PDFRawStream &&
      String(object.dict.lookup(PDFName.of("Filter"))).includes("DCT")
    )
      context.assign(ref, PDFRawStream.of(object.dict, cleanImage(Buffer.from(object.contents))));
  }
  return pdf.save({ useObjectStreams: false, updateFieldAppearances: false });
}

function cleanDictionary(dictionary: PDFDict): void {
  const entry = (key: string) => dictionary.lookup(PDFName.of(key));
  // In a comment, T is the author. In a form, it's the name of the field.
  const isComment = entry("Rect") !== undefined && entry("Subtype") !== PDFName.of("Widget");
  const isSignature = entry("ByteRange") !== undefined;
  const keys = [...privateKeys, ...(isComment ? ["T"] : [])].map((key) => PDFName.of(key));
  for (const key of isSignature ? dictionary.keys() : keys) dictionary.delete(key);
}

function childrenOf(object: PDFObject | undefined): PDFObject[] {
  if (object instanceof PDFRawStream) return [object.dict];
  if (object instanceof PDFArray) return object.asArray();
  return object instanceof PDFDict ? object.values() : [];
}
