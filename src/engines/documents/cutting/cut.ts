/**
 * Reads a file into strips that can be shown as their author made them, and cuts parts out of the pages of a PDF. Both run in
 * a process of the reader, under its limits.
 */
import { z } from "zod";
import { type DocumentReader, UnreadableFile } from "../port.ts";

/** A rectangle on a page, in points from its top left. Pages count from 1. */
export const PageArea = z
  .object({ page: z.int(), left: z.number(), top: z.number(), right: z.number(), bottom: z.number() })
  .meta({ id: "PageArea", description: "A rectangle on a page, in points from its top left." });
export type PageArea = z.output<typeof PageArea>;

/** A line of a PDF with all that is drawn below it, or a paragraph of another file. A file is only cut between strips. */
export const Strip = z
  .object({
    text: z.string().meta({ description: "Without formatting. In a PDF, formulas can be misread." }),
    style: z.enum(["heading", "bold", "plain", "code"]).meta({ id: "StripStyle" }),
    indent: z.number().meta({ description: "In points, or in spaces." }),
    markdown: z.string().meta({ description: "Empty in a PDF." }),
    area: PageArea.nullable().meta({ description: "Only in a PDF." }),
  })
  .meta({ id: "Strip" });
export type Strip = z.output<typeof Strip>;

export const PicturedPage = z
  .object({ imageId: z.string(), width: z.number(), height: z.number() })
  .meta({ id: "PicturedPage", description: "The picture of a page, and its size in points." });

export const StrippedFile = z.object({ strips: z.array(Strip), pages: z.array(PicturedPage) });
export type StrippedFile = z.output<typeof StrippedFile>;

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
  | { readonly picture: Picture }
  | { readonly file: StrippedFile }
  | { readonly isTooLong: true };

interface Cutting {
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

/** Makes one picture of each area of a PDF, in order. Nothing else of its page is in it. */
export async function cutPages(
  { documents, path, signal, onPicture }: Cutting,
  areas: readonly PageArea[],
): Promise<void> {
  if (areas.length === 0) return;
  const program = new URL("./cut-process.ts", import.meta.url);
  await documents.readWith(
    path,
    { program, args: areas.map((area) => JSON.stringify(area)), onChunk: onPicture },
    signal,
  );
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
