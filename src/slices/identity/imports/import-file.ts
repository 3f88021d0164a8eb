/** Reads a file of people: its columns, and the content of each row. */
import type { Readable } from "node:stream";
import { openCsvTable, type TableRow } from "#kernel/csv/csv-table.ts";
import { joinName } from "../people/names.ts";
import { personColumns, roleColumn } from "./column-names.ts";

/** A row of the file, by the meaning of its columns. Missing fields and lists are empty. */
export interface FileRow {
  /** As counted by text editors. */
  readonly line: number;
  readonly name: string;
  readonly email: string;
  readonly studentNumber: string;
  readonly roles: string;
  /** What is wrong with the format of the row. */
  readonly problem: string | null;
}

export interface PeopleFile {
  readonly ignoredColumns: readonly string[];
  readonly rows: AsyncIterable<FileRow>;
}

const columnNames = { ...personColumns, roles: roleColumn } as const;
type Column = keyof typeof columnNames;

export async function openPeopleFile(open: () => Promise<Readable>): Promise<PeopleFile> {
  const { ignoredColumns, rows } = await openCsvTable<Column>(open, {
    names: columnNames,
    lacks(columns) {
      const hasName = columns.has("name") || columns.has("given") || columns.has("family");
      const missing = [
        ...(hasName ? [] : ["name (or first name and last name)"]),
        ...(columns.has("email") ? [] : ["email"]),
      ];
      return missing.length === 0 ? null : missing.join(", ");
    },
  });
  return { ignoredColumns, rows: people(rows) };
}

async function* people(rows: AsyncIterable<TableRow<Column>>): AsyncGenerator<FileRow> {
  for await (const { line, cells, problem } of rows)
    yield {
      line,
      name: nameInCells(cells),
      email: cells.email,
      studentNumber: cells.studentNumber,
      roles: cells.roles,
      problem,
    };
}

/** The name for the school's records, from one column or two. */
export function nameInCells({
  name,
  given,
  family,
}: Readonly<Record<"name" | "given" | "family", string>>): string {
  // German lists call the last name “Name”, next to “Vorname”.
  const isLastName = family === "" && !name.toLowerCase().includes(given.toLowerCase());
  if (name !== "" && !isLastName) return name;
  return joinName(given, family || name);
}
