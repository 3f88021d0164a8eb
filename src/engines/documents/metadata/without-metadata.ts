/** Makes a copy of a file that doesn't say who made it. What a person wrote on the page stays as it is. */
import { type DocumentReader, documentFormatOf } from "../port.ts";

const program = new URL("./metadata-process.ts", import.meta.url);
const officeFormats = ["docx", "pptx", "xlsx", "odt", "odp", "ods"];

/** Whether `withoutMetadata` knows this type from `readingTypeOf`. */
export function canRemoveMetadata(type: string): boolean {
  return (
    ["application/pdf", "image/jpeg", "image/png"].includes(type) ||
    officeFormats.includes(documentFormatOf(type) ?? "")
  );
}

/** The whole file is in memory, so limit its size first. Waits and throws like `readWith`. */
export async function withoutMetadata(
  documents: DocumentReader,
  { path, type }: { readonly path: string; readonly type: string },
  signal: AbortSignal,
): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  const onChunk = async (chunk: Uint8Array) => void chunks.push(chunk);
  await documents.readWith(path, { program, args: [type], onChunk }, signal);
  return Buffer.concat(chunks);
}
