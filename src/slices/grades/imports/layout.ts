/** Finds the students and the gradebook's columns in the first line of a file. */

import { foldTitle } from "#kernel/csv/csv-file.ts";
import { columnsOf } from "#kernel/csv/csv-table.ts";
import { UnreadableImport } from "#kernel/imports/spec.ts";
import { personColumns } from "#slices/identity/api.ts";
import type { Book } from "../gradebook.ts";
import { columnOfTitle, pointsMaxOfTitle, titles } from "../grades-csv.ts";
import type { GradeColumn } from "../schema.ts";
import { type FileColumn, fileTitleLengthMax } from "./file-column.ts";

interface MatchedColumn {
  readonly at: number;
  readonly column: GradeColumn;
  /** What the file's points are out of. Only our own exports say that, so otherwise it's the column's maximum. */
  readonly filePointsMax: number;
}

/** What the first row says. */
export interface Layout {
  readonly id: number;
  readonly email: number;
  readonly name: number;
  /** The position of the column with the given name. Only used if the `name` column has just the family name. */
  readonly given: number;
  readonly base: number;
  readonly columns: readonly MatchedColumn[];
  readonly ignored: readonly string[];
  /** How each column with a title was understood, so that people can correct that. */
  readonly fileColumns: readonly FileColumn[];
}

/** Titles of the columns about the student, in our files and in others. */
const studentColumns = {
  id: [...personColumns.studentNumber, "personid", "sid"],
  ...personColumns,
  // Canvas has no email addresses, but the login is usually one.
  email: [...personColumns.email, "sisloginid"],
  section: [foldTitle(titles.section)],
  base: [foldTitle(titles.base)],
  absences: [foldTitle(titles.absences)],
  total: [foldTitle(titles.total)],
  letter: [foldTitle(titles.letter)],
} as const;
type StudentColumn = keyof typeof studentColumns;

const shortTitle = (title: string) => title.trim().slice(0, fileTitleLengthMax);
const targets = { id: "studentId", email: "email" } as const;

/** What each column says about the student. A match by hand wins over what its title suggests. */
function studentColumnsIn(
  fileTitles: readonly string[],
  byHand: readonly FileColumn[],
): (StudentColumn | null)[] {
  const taken = (["id", "email"] as const).filter((column) =>
    byHand.some(({ target }) => target === targets[column]),
  );
  return columnsOf<StudentColumn>(fileTitles, studentColumns).map((guess, at) => {
    const match = byHand.find(({ title }) => title === shortTitle(fileTitles[at] ?? ""));
    if (match !== undefined) return taken.find((column) => targets[column] === match.target) ?? null;
    return taken.some((column) => column === guess) ? null : guess;
  });
}

/** How many of these columns a row names. Returns 0 unless students can be found by id or email address. */
export function knownTitles(fileTitles: readonly string[], byHand: readonly FileColumn[] = []): number {
  const columns = studentColumnsIn(fileTitles, byHand);
  if (!columns.includes("id") && !columns.includes("email")) return 0;
  return columns.filter((column) => column !== null).length;
}

export function layoutOf(
  fileTitles: readonly string[],
  book: Pick<Book, "columns">,
  byHand: readonly FileColumn[] = [],
): Layout {
  const about = studentColumnsIn(fileTitles, byHand);
  const at = (column: StudentColumn) => about.indexOf(column);
  const open = book.columns.filter(({ hidesNames }) => !hidesNames);
  const columns: MatchedColumn[] = [];
  const fileColumns: FileColumn[] = [];
  for (const [index, title] of fileTitles.map(shortTitle).entries()) {
    const kind = about[index];
    if (kind === "id" || kind === "email") fileColumns.push({ title, target: targets[kind] });
    if (kind !== null || title === "") continue;
    const match = byHand.find((each) => each.title === title);
    const guess = columnOfTitle(fileTitles[index] ?? "", book.columns)?.columnId;
    const wanted = match?.target ?? (match || byHand.some(({ target }) => target === guess) ? null : guess);
    const column = open.find(
      ({ columnId }) => columnId === wanted && !columns.some((each) => each.column.columnId === wanted),
    );
    if (column !== undefined)
      columns.push({
        at: index,
        column,
        filePointsMax: pointsMaxOfTitle(fileTitles[index] ?? "") ?? column.pointsMax,
      });
    fileColumns.push({ title, target: column?.columnId ?? null });
  }
  const ignored = fileColumns
    .flatMap(({ title, target }) => (target === null ? title.slice(0, 100) : []))
    .slice(0, 100);
  const name = at("name") < 0 ? at("family") : at("name");
  return {
    id: at("id"),
    email: at("email"),
    base: at("base"),
    name,
    given: at("name") < 0 ? at("given") : -1,
    columns,
    ignored,
    fileColumns,
  };
}

/** Refuses a file in which we can't find the students or any grades. */
export function requireUsable({ id, email, columns }: Layout): void {
  if (id < 0 && email < 0)
    throw new UnreadableImport(
      `The first line must have a column named “${titles.id}” or “${titles.email}” to identify students. If yours has another name, match the columns by hand.`,
    );
  if (columns.length === 0)
    throw new UnreadableImport("No column in the file matches this gradebook. Match them by hand.");
}
