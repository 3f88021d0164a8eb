/** Who is excused, which columns are hidden, and totals, for progress reports. */
import { uuidv7Time } from "#base/ids.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type GradeStanding, markKey, type TotalsQuestion } from "#slices/courses/api.ts";
import { loadBook, loadLines } from "./gradebook.ts";
import type { GradesTables } from "./tables.ts";

/** Who is excused from which column of a course, by `markKey`. */
export async function excusedIn(
  database: Database,
  courseId: string,
  studentId?: string,
): Promise<ReadonlySet<string>> {
  let select = tablesOf<GradesTables>(database)
    .selectFrom("grade_cells")
    .select(["column_id", "student_id"])
    .where("course_id", "=", courseId)
    .where("excused", "=", 1);
  if (studentId !== undefined) select = select.where("student_id", "=", studentId);
  const rows = await select.execute();
  return new Set(rows.map((row) => markKey(row.column_id, row.student_id)));
}

/** The columns of these courses that students can't see. */
export async function hiddenColumns(
  database: Database,
  courseIds: readonly string[],
): Promise<ReadonlySet<string>> {
  const rows = await tablesOf<GradesTables>(database)
    .selectFrom("grade_columns")
    .select("id")
    .where("course_id", "in", courseIds)
    .where("posted", "=", 0)
    .execute();
  return new Set(rows.map(({ id }) => id));
}

const linesAtOnce = 200;

/** How each student is doing. Loads a few hundred students at a time to save memory. */
export async function totalsOfStudents(
  database: Database,
  { courseId, studentIds, now, slices }: TotalsQuestion,
): Promise<ReadonlyMap<string, GradeStanding>> {
  const db = tablesOf<GradesTables>(database);
  const totals = new Map<string, GradeStanding>();
  if (studentIds.length === 0) return totals;
  const book = await loadBook(db, courseId, slices);
  const marks = book.scheme.letters.map(({ from }) => from).filter((from) => from > 0);
  const passMark = marks.length === 0 ? null : Math.min(...marks);
  const byDate = book.columns
    .map((column, at) => ({
      at,
      pointsMax: column.pointsMax,
      date: column.dueAt ?? uuidv7Time(column.columnId),
    }))
    .filter(({ pointsMax }) => pointsMax > 0)
    .sort((one, other) => one.date - other.date);
  for (let start = 0; start < studentIds.length; start += linesAtOnce) {
    const some = studentIds.slice(start, start + linesAtOnce);
    const lines = await loadLines(db, book, { studentIds: some, reader: "staff", now });
    for (const [studentId, { total, cells }] of lines) {
      const grades = byDate.flatMap(({ at, pointsMax }) => {
        const cell = cells[at];
        return cell?.fate === "counted" && cell.points !== null ? (100 * cell.points) / pointsMax : [];
      });
      totals.set(studentId, { total: total.percent, passMark, grades });
    }
  }
  return totals;
}
