/** Reads a whole file, in the same way as the index does. */

import { open } from "node:fs/promises";
import { basename } from "node:path";
import { mediaTypeOf } from "#engines/blobs/local/media-type.ts";
import type { IndexEntry } from "#engines/text-index/port.ts";
import type { Language } from "#shared/languages.ts";
import { createDocumentReader } from "../document-reader.ts";
import { type DocumentReader, readingTypeOf, UnreadableFile } from "../port.ts";

/** The passages of any file on this machine, including scanned pages. Needs no school. */
export async function passagesOfFile(path: string): Promise<IndexEntry[]> {
  await using file = await open(path);
  const read = async (into: Uint8Array, position: number) => (await file.read(into, { position })).bytesRead;
  const type = readingTypeOf(await mediaTypeOf({ read }, (await file.stat()).size), basename(path));
  const passages: IndexEntry[] = [];
  await createDocumentReader().readPassages(path, type, {
    purpose: "scans",
    async onPassages(some) {
      passages.push(...some);
      return true;
    },
  });
  return passages;
}

/** The beginning of an attached file or photo as text. Throws `UnreadableFile` if it has none. */
export async function textOfFile(
  documents: DocumentReader,
  file: { readonly path: string; readonly mediaType: string; readonly fileName: string },
  options: {
    readonly sentBy: string;
    readonly charactersMax: number;
    readonly signal?: AbortSignal;
    readonly language?: Language;
  },
): Promise<string> {
  let text = "";
  let above = "";
  await documents.readPassages(file.path, readingTypeOf(file.mediaType, file.fileName), {
    purpose: "attachment",
    language: options.language,
    sentBy: options.sentBy,
    signal: options.signal,
    async onPassages(passages) {
      for (const { heading, body } of passages) {
        text += heading === above ? `${body}\n\n` : `${heading}\n\n${body}\n\n`;
        above = heading;
      }
      return text.length < options.charactersMax;
    },
  });
  if (text.trim() !== "") return text.trim().slice(0, options.charactersMax);
  throw new UnreadableFile(
    "file_empty",
    "No text was found in this file. Use a document or a sharp photo of printed text, or type it in.",
  );
}
