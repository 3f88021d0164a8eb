/** Reads a student's file for grading. Nothing is left out silently. */
import type { Language } from "#shared/languages.ts";
import {
  type DocumentReader,
  readableKindOf,
  readingTypeOf,
  UnreadableFile,
  type VisibleText,
} from "./port.ts";

/** A file without text, or a damaged or locked one, is listed as unreadable. Throws `Unavailable` if too many files wait. */
export async function readSubmittedFile(
  documents: DocumentReader,
  {
    path,
    mediaType,
    fileName,
  }: { readonly path: string; readonly mediaType: string; readonly fileName: string },
  { signal, language }: { readonly signal?: AbortSignal | undefined; readonly language?: Language } = {},
): Promise<VisibleText> {
  const nothing = { text: "", hiddenText: "", isUnchecked: false, unreadable: [fileName] };
  const type = readingTypeOf(mediaType, fileName);
  const kind = readableKindOf(type);
  if (kind === null || kind === "closed document") return nothing;
  try {
    const visible = await documents.readVisible(path, type, signal, language);
    return { ...visible, unreadable: visible.unreadable.map((part) => `${fileName}, ${part}`) };
  } catch (error) {
    // If the reading was aborted, don't report the file as unreadable.
    signal?.throwIfAborted();
    if (error instanceof UnreadableFile) return nothing;
    throw error;
  }
}
