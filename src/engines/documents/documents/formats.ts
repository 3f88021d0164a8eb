/** The Office documents, books, notebooks and web pages that we can read, by media type. */
import { notebookType, textTypeOf } from "#shared/text/text-kinds.ts";

export const documentFormats = [
  "docx",
  "pptx",
  "xlsx",
  "odt",
  "odp",
  "ods",
  "html",
  "epub",
  "ipynb",
] as const;
export type DocumentFormat = (typeof documentFormats)[number];

const office = "application/vnd.openxmlformats-officedocument";
const openDocument = "application/vnd.oasis.opendocument";

const mediaTypes: Readonly<Record<DocumentFormat, string>> = {
  docx: `${office}.wordprocessingml.document`,
  pptx: `${office}.presentationml.presentation`,
  xlsx: `${office}.spreadsheetml.sheet`,
  odt: `${openDocument}.text`,
  odp: `${openDocument}.presentation`,
  ods: `${openDocument}.spreadsheet`,
  html: "text/html",
  epub: "application/epub+zip",
  ipynb: notebookType,
};
export const documentMediaTypes: readonly string[] = Object.values(mediaTypes);

export function mediaTypeOfDocument(format: DocumentFormat): string {
  return mediaTypes[format];
}

/**
 * The format of an Office document, or null. Some programs write documents whose bytes only look like an archive. For
 * those, the name decides.
 */
export function documentFormatOf(mediaType: string, fileName = ""): DocumentFormat | null {
  const ending = /\.(\w+)$/.exec(fileName)?.[1]?.toLowerCase() ?? "";
  if (mediaType === "application/zip")
    return isDocumentFormat(ending) && !mediaTypes[ending].startsWith("text/") ? ending : null;
  const type = textTypeOf(mediaType, fileName) ?? mediaType;
  return documentFormats.find((format) => mediaTypes[format] === type) ?? null;
}

/** The type that decides how a file is read. Its name counts where its bytes don't say enough. */
export function readingTypeOf(mediaType: string, fileName: string): string {
  const format = documentFormatOf(mediaType, fileName);
  return format === null ? (textTypeOf(mediaType, fileName) ?? mediaType) : mediaTypes[format];
}

/** What a file of this type is to the reader. Null if it has no text, like a video. */
export function readableKindOf(
  type: string,
): "PDF" | "document" | "closed document" | "image" | "text" | null {
  if (type === "application/pdf") return "PDF";
  if (documentFormatOf(type) !== null) return "document";
  // Office documents with a password, and those from before 2007.
  if (type === "application/x-cfb") return "closed document";
  if (/^image\/(png|jpeg|webp|gif)$/.test(type)) return "image";
  return type.startsWith("text/") ? "text" : null;
}

function isDocumentFormat(name: string): name is DocumentFormat {
  return documentFormats.some((format) => format === name);
}

/** Larger documents are not shown. Readers download them instead. */
export const documentBytesMax = 50 * 1024 ** 2;
/** Most of a large notebook is output, which is skipped. */
export const notebookBytesMax = 1024 ** 3;
