/** Draws pages of a PDF on the server. */
import { stat } from "node:fs/promises";
import { type DocumentReader, UnreadableFile } from "./port.ts";

export interface WantedPages {
  /** From 1. Starting the process takes longer than drawing, so ask for several together. */
  readonly pages: readonly number[];
  /** The length of a picture's longer side. */
  readonly pixels: number;
}

/** The process holds the file twice, and must stay within the reader's memory. */
const pdfBytesMax = 200 * 1024 ** 2;

/** A PNG of each page, made in a process of the reader and under its limits. Throws like `readWith`. */
export async function pagePictures(
  documents: DocumentReader,
  path: string,
  { pages, pixels }: WantedPages,
  signal: AbortSignal,
): Promise<Buffer[]> {
  if ((await stat(path)).size > pdfBytesMax)
    throw new UnreadableFile("file_too_complex", "This PDF is too large to draw its pages.");
  const program = new URL("./page-pictures-process.ts", import.meta.url);
  const pictures: Buffer[] = [];
  const onChunk = async (png: Uint8Array) => void pictures.push(Buffer.from(png));
  await documents.readWith(path, { program, args: [pixels, ...pages].map(String), onChunk }, signal);
  return pictures;
}
