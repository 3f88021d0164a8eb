/** For importers that read CSV files or write CSV reports. */
import { csvText } from "../csv/csv-text.ts";
import { Refusal } from "../declare/errors.ts";
import { requireKind } from "../files/file-kinds.ts";
import type { UploadedBlob } from "../files/held-blobs.ts";

/** Refuses a file that isn't a table or is too large. `of` names its contents: "people". */
export function requireTableFile(
  file: UploadedBlob,
  { of, bytesMax }: { readonly of: string; readonly bytesMax: number },
): void {
  if (file.bytes > bytesMax)
    throw new Refusal(
      "too_large",
      `A file of ${of} can have at most ${bytesMax} bytes. Split it into smaller files.`,
    );
  // Text in old encodings can't be recognized by its type. Reading it shows whether it's a table.
  if (file.bytes === 0 || file.mediaType !== "application/octet-stream") requireKind(file, ["text"]);
}

/** Lines in one piece of a report. */
export const reportLinesMax = 2_000;

/** The columns of a report, by title. */
export type ReportColumns<Line> = Readonly<Record<string, (line: Line) => string | number | null>>;

/** The page of lines after `cursor` as a chunk of one CSV file. The first chunk has the titles. */
export function reportChunk<Line>(
  { items, nextCursor }: { readonly items: readonly Line[]; readonly nextCursor: string | null },
  cursor: string | undefined,
  columns: ReportColumns<Line>,
): { csv: string; nextCursor: string | null } {
  const cells = items.map((line) => Object.values(columns).map((cell) => cell(line)));
  return { csv: csvText(cursor === undefined ? [Object.keys(columns), ...cells] : cells), nextCursor };
}
