/** Reads CSV tables by the meaning of their columns, in any order and with different titles. */
import type { Readable } from "node:stream";
import { UnreadableImport } from "../imports/spec.ts";
import { type CsvRow, foldTitle, openCsvFile, recordBytesMax } from "./csv-file.ts";

/** A line of the file. Missing columns are empty. */
export interface TableRow<Column extends string> {
  /** As counted by a text editor. */
  readonly line: number;
  readonly cells: Readonly<Record<Column, string>>;
  /** What is wrong with the format of the line. */
  readonly problem: string | null;
}

export interface CsvTable<Column extends string> {
  /** The title of each known column in the file. */
  readonly titles: ReadonlyMap<Column, string>;
  readonly ignoredColumns: readonly string[];
  readonly rows: AsyncIterable<TableRow<Column>>;
}

export interface CsvTableOptions<Column extends string> {
  /** The possible titles of each column, folded with `foldTitle`. */
  readonly names: Readonly<Record<Column, readonly string[]>>;
  /** Which columns are missing, as part of a sentence. Null if none. */
  lacks(columns: ReadonlySet<Column>): string | null;
  readonly recordBytesMax?: number;
}

export async function openCsvTable<Column extends string>(
  open: () => Promise<Readable>,
  options: CsvTableOptions<Column>,
): Promise<CsvTable<Column>> {
  const named = (titles: readonly string[]) =>
    new Set(columnsOf(titles, options.names).filter((column) => column !== null));
  const file = await openCsvFile(open, {
    recordBytesMax: options.recordBytesMax ?? recordBytesMax,
    knownTitles: (titles) => (options.lacks(named(titles)) === null ? named(titles).size : 0),
  });
  const columns = columnsOf(file.titles, options.names);
  const titles = new Map(
    columns.flatMap((column, index) =>
      column === null ? [] : [[column, (file.titles[index] ?? "").trim()] as const],
    ),
  );
  const lacking = options.lacks(new Set(titles.keys()));
  if (lacking !== null) {
    const found = file.titles
      .map((title) => title.trim())
      .join(", ")
      .slice(0, 200);
    throw new UnreadableImport(`The first line is missing these columns: ${lacking}. It has: ${found}.`);
  }
  const ignored = file.titles.filter((title, index) => columns[index] === null && title.trim() !== "");
  return {
    titles,
    ignoredColumns: ignored.map((title) => title.trim().slice(0, 100)).slice(0, 50),
    rows: rowsOf(file.rows, columns, Object.keys(options.names) as Column[]),
  };
}

async function* rowsOf<Column extends string>(
  lines: AsyncIterable<CsvRow>,
  columns: readonly (Column | null)[],
  all: readonly Column[],
): AsyncGenerator<TableRow<Column>> {
  const blank = Object.fromEntries(all.map((column) => [column, ""])) as Record<Column, string>;
  const known = columns.flatMap((column, index) => (column === null ? [] : [{ column, index }]));
  for await (const { line, fields, problem } of lines) {
    const cells = { ...blank };
    for (const { column, index } of known) cells[column] = (fields[index] ?? "").trim();
    // Spreadsheets leave lines that only have separators.
    if (Object.values(cells).every((text) => text === "")) continue;
    yield { line, cells, problem };
  }
}

/** The column that each title means. If two titles mean the same, the one that comes first in `names` counts. */
export function columnsOf<Column extends string>(
  titles: readonly string[],
  names: Readonly<Record<Column, readonly string[]>>,
): (Column | null)[] {
  const folded = titles.map(foldTitle);
  const columns: (Column | null)[] = titles.map(() => null);
  for (const [column, known] of Object.entries(names) as [Column, readonly string[]][]) {
    const name = known.find((each) => folded.some((title, at) => title === each && columns[at] === null));
    if (name === undefined) continue;
    columns[folded.findIndex((title, at) => title === name && columns[at] === null)] = column;
  }
  return columns;
}
