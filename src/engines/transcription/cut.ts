/** Takes a part of a recording's sound. Servers accept about 25 MB, and a lecture on video has a gigabyte. */
import { type DocumentReader, UnreadableFile } from "../documents/port.ts";
import type { Cut } from "./port.ts";

/** About two minutes from `fromMs` on. The file is opened in the document reader's process, because anyone may have made it. */
export async function cutSound(
  documents: DocumentReader,
  { path, fromMs }: { readonly path: string; readonly fromMs: number },
  signal: AbortSignal,
): Promise<Cut> {
  let cut: Cut = { problem: "unreadable" };
  const reader = {
    program: new URL("./cut-process.ts", import.meta.url),
    args: [String(fromMs)],
    async onChunk(chunk: Cut) {
      cut = chunk;
    },
  };
  await documents.readWith(path, reader, signal).catch((error: unknown) => {
    if (!(error instanceof UnreadableFile)) throw error;
  });
  return cut;
}
