/** Opens a roster: a ZIP archive of CSV files with a manifest (OneRoster 1.2 CSV Binding §2). Version 1.1 works too. */
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { foldTitle } from "#kernel/csv/csv-file.ts";
import { openCsvTable, type TableRow } from "#kernel/csv/csv-table.ts";
import { UnreadableImport } from "#kernel/imports/spec.ts";

const entriesMax = 200;
/** yauzl stops if an entry is larger than it says, so a bomb can't lie about this. */
const unpackedBytesMax = 256 * 1024 * 1024;

export interface RosterFile<Column extends string> {
  /** A bulk file has everything, so what it leaves out is gone. A delta file only has changes. */
  readonly isBulk: boolean;
  readonly rows: AsyncIterable<TableRow<Column>> | readonly never[];
}

/** Reads one file by its name without `.csv`. An absent one has no rows. */
export type Roster = <const Column extends string>(
  name: string,
  columns: { readonly required: readonly Column[]; readonly optional?: readonly Column[] },
) => Promise<RosterFile<Column>>;

const damaged = (cause: unknown) =>
  new UnreadableImport("This ZIP archive is damaged or has a password. Export the roster again.", { cause });

/** The archive's CSV files by name, in whatever folder. Nothing is ever written to disk under these names. */
async function listFiles(archive: Readable): Promise<Map<string, () => Promise<Readable>>> {
  const { default: yauzl } = await import("yauzl");
  const bytes = await buffer(archive);
  const files = new Map<string, () => Promise<Readable>>();
  let [entries, unpacked] = [0, 0];
  try {
    const zip = await yauzl.fromBufferPromise(bytes, { lazyEntries: true });
    for await (const entry of zip.eachEntry()) {
      unpacked += entry.uncompressedSize;
      if (++entries > entriesMax || unpacked > unpackedBytesMax)
        throw new UnreadableImport("This archive has too many files, or is too large when it's unpacked.");
      const name = /(?:^|\/)(\w+)\.csv$/i.exec(entry.fileName)?.[1]?.toLowerCase();
      if (name === undefined) continue;
      if (files.has(name)) throw new UnreadableImport(`This archive has more than one ${name}.csv.`);
      files.set(name, async () =>
        Readable.from(
          unpack(() => zip.openReadStreamPromise(entry)),
          { objectMode: false },
        ),
      );
    }
  } catch (error) {
    throw error instanceof UnreadableImport ? error : damaged(error);
  }
  return files;
}

async function* unpack(open: () => Promise<Readable>): AsyncGenerator<Buffer> {
  try {
    yield* await open();
  } catch (error) {
    throw damaged(error);
  }
}

export async function openRoster(archive: Readable): Promise<Roster> {
  const files = await listFiles(archive);

  async function rowsOf<Column extends string>(
    name: string,
    required: readonly Column[],
    optional: readonly Column[],
  ) {
    const open = files.get(name.toLowerCase());
    if (open === undefined)
      throw new UnreadableImport(`This archive has no ${name}.csv. Export the roster as OneRoster CSV.`);
    const names = Object.fromEntries(
      [...required, ...optional].map((column) => [column, [foldTitle(column)]]),
    );
    const table = await openCsvTable(open, {
      names: names as Record<Column, string[]>,
      lacks: (found) => required.filter((column) => !found.has(column)).join(", ") || null,
    }).catch((error: unknown) => {
      throw error instanceof UnreadableImport ? new UnreadableImport(`${name}.csv: ${error.message}`) : error;
    });
    return table.rows;
  }

  const manifest = new Map<string, string>();
  for await (const { cells } of await rowsOf("manifest", ["propertyName", "value"], []))
    if (manifest.set(cells.propertyName.toLowerCase(), cells.value.toLowerCase()).size > entriesMax) break;
  const version = manifest.get("oneroster.version") ?? "";
  if (!/^1\.[12]\b/.test(version))
    throw new UnreadableImport("The manifest must say that this is OneRoster 1.2 or 1.1.");

  return async (name, { required, optional = [] }) => {
    const mode = manifest.get(`file.${name.toLowerCase()}`);
    const isPresent = mode === "bulk" || mode === "delta";
    return { isBulk: mode === "bulk", rows: isPresent ? await rowsOf(name, required, optional) : [] };
  };
}
