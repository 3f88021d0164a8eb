/** Finds out the type of a file, for its icon, its label and the way it's shown. */
import { notebookType, textTypeOf } from "../../../../src/shared/text/text-kinds.ts";
import type { Material, MaterialFile } from "../../client/contract.ts";
import type { IconName } from "../../ui/icon.tsx";
import type { MessageKey } from "../../ui/text.ts";

export type FileKind =
  | "pdf"
  | "image"
  | "text"
  | "markdown"
  | "slides"
  | "document"
  | "sheet"
  | "audio"
  | "video"
  | "archive"
  | "link"
  | "page"
  | "file";

export function kindOf({ mediaType, fileName }: Pick<MaterialFile, "mediaType" | "fileName">): FileKind {
  if (mediaType === "application/pdf") return "pdf";
  if (["image/png", "image/jpeg", "image/webp", "image/gif"].includes(mediaType)) return "image";
  const textType = textTypeOf(mediaType, fileName);
  if (textType === "text/html" || textType === notebookType || mediaType === "application/epub+zip")
    return "document";
  if (textType !== null) return textType === "text/markdown" ? "markdown" : "text";
  if (mediaType.startsWith("audio/")) return "audio";
  if (mediaType.startsWith("video/")) return "video";
  const ending = /\.(\w+)$/.exec(fileName)?.[1]?.toLowerCase() ?? "";
  // Some programs write office documents that look like plain ZIP files.
  const named = mediaType === "application/zip" ? kindByEnding[ending] : undefined;
  if (named !== undefined) return named;
  if (/presentation(ml|$)/.test(mediaType)) return "slides";
  if (mediaType.includes("spreadsheet")) return "sheet";
  if (mediaType.includes("document") || mediaType === "application/msword") return "document";
  return mediaType === "application/zip" ? "archive" : "file";
}

const kindByEnding: Readonly<Record<string, FileKind>> = {
  docx: "document",
  odt: "document",
  pptx: "slides",
  odp: "slides",
  xlsx: "sheet",
  ods: "sheet",
  epub: "document",
};

/** For a locked file, the exact type is unknown. */
export function kindOfMaterial({ kind, file }: Pick<Material, "kind" | "file">): FileKind {
  if (kind !== "file") return kind;
  return file === null ? "file" : kindOf(file);
}

/** Whether the reader shows what the server has made of the file, instead of the file itself. */
export function isReadAsDocument(kind: FileKind): boolean {
  return kind === "document" || kind === "slides" || kind === "sheet";
}

export function iconOfKind(kind: FileKind): IconName {
  if (kind === "link" || kind === "image" || kind === "slides") return kind;
  if (kind === "audio" || kind === "video") return "play";
  return kind === "pdf" || kind === "page" ? "book" : "file";
}

export function kindKey(kind: FileKind): MessageKey {
  return `kind.${kind}`;
}

/** The extensions that a material's icon and kind already stand for. In `list.h` or `data.csv`, it's part of the name. */
const plainExtension =
  /(?<=\S)\.(pdf|docx?|pptx?|xlsx?|od[tps]|epub|md|txt|html?|png|jpe?g|gif|webp|mp[34]|ogg|webm)$/i;

/** The file's own name, without the extension of a document or recording. */
export function titleOfFile(fileName: string): string {
  return fileName.replace(plainExtension, "").normalize().trim().slice(0, 200).toWellFormed();
}
