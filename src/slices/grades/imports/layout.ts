/** Finds the students and the gradebook's columns in the first line of a file. */
import { foldTitle } from "#kernel/csv/csv-file.ts";
import { columnsOf } from "#kernel/csv/csv-table.ts";
import { UnreadableImport } from "#kernel/imports/spec.ts";
import { personColumns } from "#slices/identity/api.ts";
import type { Book } from "../gradebook.ts";
import { columnOfTitle, titles } from "../grades-csv.ts";
import type { GradeColumn } from "../schema.ts";

/** What the first row says. */
export interface Layout {
  readonly id: number;
  readonly email: number;
  readonly name: number;
  readonly base: number;
  readonly columns: readonly { readonly at: number; readonly column: GradeColumn }[];
  readonly ignored: readonly string[];
}

/** Titles of the columns about the student, in our files and in others. */
const studentColumns = {
  id: [...personColumns.studentNumber, "personid"],
  ...personColumns,
  section: [foldTitle(titles.section)],
  base: [foldTitle(titles.base)],
  total: [foldTitle(titles.total)],
  letter: [foldTitle(titles.letter)],
} as const;
type StudentColumn = keyof typeof studentColumns;

/** How many of these columns a row names. Returns 0 unless students can be found by id or email address. */
export function knownTitles(fileTitles: readonly string[]): number {
  const columns = columnsOf<StudentColumn>(fileTitles, studentColumns);
  if (!columns.includes("id") && !columns.includes("email")) return 0;
  return columns.filter((column) => column !== null).length;
}

export function layoutOf(fileTitles: readonly string[], book: Pick<Book, "columns">): Layout {
  const about = columnsOf<StudentColumn>(fileTitles, studentColumns);
  const at = (column: StudentColumn) => about.indexOf(column);
  const [id, email, base] = [at("id"), at("email"), at("base")];
  const name = at("name") < 0 ? at("family") : at("name");
  if (id < 0 && email < 0)
    throw new UnreadableImport(
      `The first line must have a column named “${titles.id}” or “${titles.email}” to identify students. Start from an exported file.`,
    );
  const columns: { at: number; column: GradeColumn }[] = [];
  const ignored: string[] = [];
  for (const [index, title] of fileTitles.entries()) {
    if (about[index] !== null || title.trim() === "") continue;
    const column = columnOfTitle(title, book.columns);
    if (
      column === null ||
      column.hidesNames ||
      columns.some((each) => each.column.columnId === column.columnId)
    )
      ignored.push(title.trim().slice(0, 100));
    else columns.push({ at: index, column });
  }
  if (columns.length === 0)
    throw new UnreadableImport(
      "No column in the file matches this gradebook. Start from an exported file and don't change its first line.",
    );
  return { id, email, name, base, columns, ignored: ignored.slice(0, 100) };
}
