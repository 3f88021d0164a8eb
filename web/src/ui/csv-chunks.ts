/** Joins CSV that an operation returns in chunks, and saves it as a file. */
import { saveFile } from "./save-file.ts";

export interface CsvChunk {
  readonly csv: string;
  readonly nextCursor: string | null;
}

/** Starts with a byte order mark, so that Excel recognizes UTF-8. */
export async function gatherCsv(chunk: (cursor: { cursor?: string }) => Promise<CsvChunk>): Promise<string> {
  let csv = "\uFEFF";
  let cursor: string | null = null;
  do {
    const next: CsvChunk = await chunk(cursor === null ? {} : { cursor });
    csv += next.csv;
    cursor = next.nextCursor;
  } while (cursor !== null);
  return csv;
}

export function saveCsv(fileName: string, csv: string): void {
  saveText({ fileName, mediaType: "text/csv;charset=utf-8", text: csv });
}

export function saveText({
  fileName,
  mediaType,
  text,
}: Readonly<Record<"fileName" | "mediaType" | "text", string>>): void {
  saveFile(new Blob([text], { type: mediaType }), fileName);
}
