/**
 * Reads a file into strips that can be shown as their author made them, and cuts parts out of the pages of a PDF. Both run in
 * a process of the reader, under its limits.
 */

import { type DocumentReader, UnreadableFile } from "../port.ts";
import type { PageArea, Strip, StrippedFile } from "./strips.ts";

/** Its id is the start of its SHA-256. */
export interface Picture {
  readonly imageId: string;
  readonly mediaType: string;
  readonly bytes: Uint8Array;
}

export const stripLimits = {
  fileBytes: 50 * 1024 ** 2,
  pages: 60,
  strips: 4_000,
  characters: 600_000,
  pictures: 200,
};

/** What `strips-process.ts` sends. */
export type StripChunk =
  { readonly picture: Picture } | { readonly file: StrippedFile } | { readonly isTooLong: true };

export interface Cutting {
  readonly documents: DocumentReader;
  readonly path: string;
  readonly signal: AbortSignal;
  /** Gets them one at a time, so that they are never all in memory. */
  onPicture(picture: Picture): Promise<void>;
}

/** `type` is from `readingTypeOf`. The pictures are the pages of a PDF, or the images that strips name. Throws `UnreadableFile`. */
export async function readStrips(
  { documents, path, signal, onPicture }: Cutting,
  type: string,
): Promise<StrippedFile> {
  let file = null as StrippedFile | null;
  async function onChunk(chunk: StripChunk): Promise<void> {
    if ("picture" in chunk) await onPicture(chunk.picture);
    else if ("file" in chunk) file = chunk.file;
  }
  const program = new URL("./strips-process.ts", import.meta.url);
  await documents.readWith(path, { program, args: [type], onChunk }, signal);
  if (file !== null) return file;
  throw new UnreadableFile(
    "file_too_complex",
    `This file is too long. Upload only the part with the problems, up to ${stripLimits.pages} pages.`,
  );
}

/** A picture to make of a PDF. */
export interface Cut extends PageArea {
  /** These parts of it stay white. */
  readonly blanks?: readonly PageArea[];
  /** For a model: the heights at which its lines begin. They are numbered from 1 in a margin. */
  readonly lineTops?: readonly number[];
}

/** Makes one picture of each cut, in order. Nothing else of its page is in it. */
export async function cutPages(
  { documents, path, signal, onPicture }: Cutting,
  cuts: readonly Cut[],
): Promise<void> {
  if (cuts.length === 0) return;
  const program = new URL("./cut-process.ts", import.meta.url);
  const waiting = [...cuts];
  const nextInput = async () => waiting.shift() ?? null;
  await documents.readWith(path, { program, nextInput, onChunk: onPicture }, signal);
}

/** The fewest areas that cover these strips: one for each page or column. */
export function areasOf(strips: readonly Strip[]): PageArea[] {
  const areas: PageArea[] = [];
  for (const { area } of strips) {
    const last = areas.at(-1);
    if (area === null) continue;
    if (last?.page === area.page && last.left === area.left && last.bottom === area.top)
      areas[areas.length - 1] = { ...last, bottom: area.bottom };
    else areas.push(area);
  }
  return areas;
}
