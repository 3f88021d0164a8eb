/**
 * Reads tables the way schools have them: UTF-8 with or without a byte order mark, UTF-16 from Excel, or Windows-1252.
 * With commas, semicolons or tabs, and lines above the titles, such as `sep=`. Reads the file as a stream, so its size
 * doesn't matter. The caller knows the columns: the first line it recognizes has the titles.
 */
import { pipeline, type Readable, Transform } from "node:stream";
import { parse } from "csv-parse";
import { parse as parseAtOnce } from "csv-parse/sync";
import { UnreadableImport } from "../imports/spec.ts";
import { unmarked } from "./csv-text.ts";

export interface CsvRow {
  /** As counted by a text editor. */
  readonly line: number;
  /** The values in the file. Short lines have fewer than there are columns. */
  readonly fields: readonly string[];
  /** What is wrong with the format of the line. */
  readonly problem: string | null;
}

export interface CsvFile {
  /** The column titles. */
  readonly titles: readonly string[];
  readonly rows: AsyncIterable<CsvRow>;
}

export const recordBytesMax = 20_000;

export interface CsvOptions {
  readonly recordBytesMax?: number;
  /** How many titles the reader knows. 0 if this can't be the line with titles. */
  knownTitles(titles: readonly string[]): number;
}

/** Opens the file twice: first to find the encoding, separator and titles, then for the rows. */
export async function openCsvFile(open: () => Promise<Readable>, options: CsvOptions): Promise<CsvFile> {
  const bytesMax = options.recordBytesMax ?? recordBytesMax;
  const { encoding, start } = await lookAt(await open(), 2 * bytesMax);
  const { separator, linesAbove } = headerIn(start, options);
  const parser = parse({ ...reading, delimiter: separator, info: true, max_record_size: bytesMax });
  // If one stream ends early, all three do. The reader of `parser` gets the error.
  pipeline(await open(), decoderOf(encoding), parser, () => {});
  const lines = (parser as AsyncIterable<Parsed>)[Symbol.asyncIterator]();
  for (let above = 0; above < linesAbove; above++) await next(lines);
  const header = await next(lines);
  if (header === null) throw new UnreadableImport("The file is empty.");
  return { titles: header.record.map(unmarked), rows: rowsOf(lines, header.record.length) };
}

const reading = {
  bom: true,
  relax_column_count: true,
  relax_quotes: true,
  skip_empty_lines: true,
} as const;

/** A column title for comparisons: folded, without spaces and punctuation. */
export function foldTitle(title: string): string {
  return (
    title
      .normalize("NFKD")
      .toLowerCase()
      // Also removes accents, which are neither letters nor digits.
      .replaceAll(/[^\p{L}\p{N}]/gu, "")
  );
}

interface Parsed {
  readonly record: readonly string[];
  readonly info: { readonly lines: number };
}

async function next(lines: AsyncIterator<Parsed>): Promise<Parsed | null> {
  try {
    const { value, done } = await lines.next();
    return done === true ? null : value;
  } catch (error) {
    const { code } = error as { readonly code?: unknown };
    if (typeof code !== "string" || !code.startsWith("CSV_")) throw error;
    throw new UnreadableImport(`The file isn't valid CSV: ${error instanceof Error ? error.message : code}.`);
  }
}

async function* rowsOf(lines: AsyncIterator<Parsed>, columns: number): AsyncGenerator<CsvRow> {
  try {
    for (let parsed = await next(lines); parsed !== null; parsed = await next(lines)) {
      const { record, info } = parsed;
      const problem =
        record.length > columns
          ? `This line has ${record.length} columns, but the first line has ${columns}. If a value contains the separator, put it in quotes.`
          : null;
      yield { line: info.lines, fields: record.map(unmarked), problem };
    }
  } finally {
    await lines.return?.();
  }
}

/** Lines above the titles, such as the program, the course, the date or `sep=;`. */
const linesAboveMax = 20;

/**
 * Finds the separator and the number of lines above the titles. Tries each separator, because titles may contain the
 * others.
 */
function headerIn(
  start: string,
  { knownTitles }: CsvOptions,
): { readonly separator: string; readonly linesAbove: number } {
  const said = /^\uFEFF?"?sep=(.)/i.exec(start)?.[1];
  const tried = [...new Set([...(said === undefined ? [] : [said]), ",", ";", "\t", "|"])].map(
    (separator) => {
      const lines = firstLines(start, separator).map((line) => ({
        known: knownTitles(line.map(unmarked)),
        width: line.length,
      }));
      const linesAbove = Math.max(
        0,
        lines.findIndex(({ known }) => known > 0),
      );
      return { separator, linesAbove, known: 0, width: 0, ...lines[linesAbove] };
    },
  );
  // If no line has known titles, the error shows the first line, split into the most columns.
  const [best] = tried.toSorted((one, other) => other.known - one.known || other.width - one.width);
  return { separator: best?.separator ?? ",", linesAbove: best?.linesAbove ?? 0 };
}

function firstLines(start: string, delimiter: string): string[][] {
  const lines: string[][] = [];
  try {
    const on_record = (record: string[]) => void lines.push(record);
    parseAtOnce(start, { ...reading, delimiter, to: linesAboveMax + 1, on_record });
  } catch {
    // The sample may end inside a quoted field. The lines before it are fine.
  }
  return lines;
}

function decoderOf(encoding: Encoding): Transform {
  const decoder = new TextDecoder(encoding);
  return new Transform({
    readableObjectMode: false,
    transform(chunk: Buffer, _encoding, done) {
      done(null, decoder.decode(chunk, { stream: true }));
    },
    flush(done) {
      done(null, decoder.decode());
    },
  });
}

type Encoding = "utf-8" | "utf-16le" | "utf-16be" | "windows-1252";

/** The byte order mark that Excel writes. */
function markOf(head: Buffer): "utf-16le" | "utf-16be" | null {
  const mark = head.subarray(0, 2).toString("hex");
  if (mark === "fffe") return "utf-16le";
  return mark === "feff" ? "utf-16be" : null;
}

/** Valid UTF-8 is recognized by its form: longer text in other encodings is never valid by chance. */
async function lookAt(
  source: Readable,
  headLengthMax: number,
): Promise<{ encoding: Encoding; start: string }> {
  const strict = new TextDecoder("utf-8", { fatal: true });
  let head = Buffer.alloc(0);
  let isUtf8 = true;
  for await (const chunk of source as AsyncIterable<Buffer>) {
    if (head.length < headLengthMax) head = Buffer.concat([head, chunk.subarray(0, headLengthMax)]);
    if (markOf(head) !== null) {
      if (head.length >= headLengthMax) break;
      continue;
    }
    if (chunk.includes(0)) throw new UnreadableImport("This isn't a text file. Save the list as CSV.");
    try {
      strict.decode(chunk, { stream: true });
    } catch {
      isUtf8 = false;
      if (head.length >= headLengthMax) break;
    }
  }
  const marked = markOf(head);
  if (marked !== null) return { encoding: marked, start: new TextDecoder(marked).decode(head) };
  try {
    strict.decode();
  } catch {
    isUtf8 = false;
  }
  const encoding = isUtf8 ? "utf-8" : "windows-1252";
  return { encoding, start: new TextDecoder(encoding).decode(head) };
}
