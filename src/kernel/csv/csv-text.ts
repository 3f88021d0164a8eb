/**
 * Writes CSV so that `openCsvFile` reads back the same values. A cell that looks like a formula gets an apostrophe, so
 * that spreadsheets treat it as text.
 */
import { stringify } from "csv-stringify/sync";

export interface CsvForm {
  readonly separator?: "," | ";" | "\t";
  /** Whether to add a byte order mark, so that Excel recognizes UTF-8. */
  readonly bom?: boolean;
}

const formulaSigns = "=+\\-@\t\r＝＋－＠";
const needsMark = new RegExp(`^'*[${formulaSigns}]`);
const hasMark = new RegExp(`^'+[${formulaSigns}]`);

export function csvText(
  rows: readonly (readonly (string | number | null)[])[],
  { separator = ",", bom = false }: CsvForm = {},
): string {
  const safe = rows.map((row) =>
    row.map((cell) => (typeof cell === "string" && needsMark.test(cell) ? `'${cell}` : cell)),
  );
  return stringify(safe, {
    bom,
    delimiter: separator,
    record_delimiter: "windows",
    // Without quotes, line breaks and spaces at the ends would be lost.
    quoted_match: /[\r\n]|^\s|\s$/,
  });
}

/** The original value of a cell, without the apostrophe. */
export function unmarked(cell: string): string {
  return hasMark.test(cell) ? cell.slice(1) : cell;
}
