/** Makes a copy of a file that doesn't say who made it. What a person wrote on the page stays as it is. */
import { languageOf, textTypeOf } from "#shared/text/text-kinds.ts";
import { type DocumentReader, documentFormatOf } from "../port.ts";

const program = new URL("./metadata-process.ts", import.meta.url);
const documentFormats = ["docx", "pptx", "xlsx", "odt", "odp", "ods"];
/** Data formats that we can't clean, because programs write them with keys that we don't know. */
const dataLanguages = ["json", "xml", "yaml", "toml"];

/** Whether files of this type keep their properties apart from their content. */
export const isDocumentOrPhoto = (type: string): boolean =>
  ["application/pdf", "image/jpeg", "image/png"].includes(type) ||
  documentFormats.includes(documentFormatOf(type) ?? "");

/** Whether `withoutMetadata` knows this type from `readingTypeOf`. Any format can look like text, so there the name must agree. */
export function canRemoveMetadata(type: string, fileName: string): boolean {
  if (isDocumentOrPhoto(type) || documentFormatOf(type) === "ipynb") return true;
  if (textTypeOf("application/octet-stream", fileName) !== type) return false;
  const language = languageOf(type);
  return language === null
    ? ["text/plain", "text/markdown", "text/csv"].includes(type)
    : !dataLanguages.includes(language);
}

/** The whole file is in memory, so limit its size first. Waits and throws like `readWith`. */
export async function withoutMetadata(
  documents: DocumentReader,
  {
    path,
    type,
    keepsAllContent = false,
  }: { readonly path: string; readonly type: string; readonly keepsAllContent?: boolean },
  signal: AbortSignal,
): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  const onChunk = async (chunk: Uint8Array) => void chunks.push(chunk);
  await documents.readWith(path, { program, args: [type, String(keepsAllContent)], onChunk }, signal);
  return Buffer.concat(chunks);
}
