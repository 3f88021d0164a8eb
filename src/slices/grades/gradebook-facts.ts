/** Who is excused, which columns are hidden, and totals, for progress reports. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { markKey, type TotalsQuestion } from "#slices/courses/api.ts";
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

/**
 * The total of each student in percent, as instructors see it. Null while nothing counts. Loads a few hundred students
 * at a time to save memory.
 */
export async function totalsOfStudents(
  database: Database,
  { courseId, studentIds, now, slices }: TotalsQuestion,
): Promise<ReadonlyMap<string, number | null>> {
  const db = tablesOf<GradesTables>(database);
  const totals = new Map<string, number | null>();
  if (studentIds.length === 0) return totals;
  const book = await loadBook(db, courseId, slices);
  for (let start = 0; start < studentIds.length; start += linesAtOnce) {
    const some = studentIds.slice(start, start + linesAtOnce);
    const lines = await loadLines(db, book, { studentIds: some, reader: "staff", now });
    for (const [studentId, { total }] of lines) totals.set(studentId, total.percent);
  }
  return totals;
}
