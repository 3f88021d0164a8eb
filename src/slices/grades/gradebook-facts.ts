/** Who is excused, which columns are hidden, totals and single grades, for other slices. */
import type { Kysely } from "kysely";
import { batchesOf } from "#base/batches.ts";
import type { ColumnQuestion, GradeStanding, TotalsQuestion, WorkRecord } from "#contributions/gradebook.ts";
import { gradeKey, ungraded } from "#contributions/grades.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { gradesIn, loadBook, loadLines } from "./gradebook.ts";
import type { GradesTables } from "./tables.ts";

/** Who is excused from which column of a course, by `gradeKey`. */
export async function excusedIn(
  database: Database,
  courseId: string,
  studentId?: string,
): Promise<ReadonlySet<string>> {
  let select = tablesOf<GradesTables>(database)
    .selectFrom("grade_cells")
    .select(["column_id", "student_id"])
    .where("course_id", "=", courseId)
    .where("excused", "=", true);
  if (studentId !== undefined) select = select.where("student_id", "=", studentId);
  const rows = await select.execute();
  return new Set(rows.map((row) => gradeKey(row.column_id, row.student_id)));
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
    .where("posted", "=", false)
    .execute();
  return new Set(rows.map(({ id }) => id));
}

/** What these students see in one column, in hundredths of a point. Excused students are left out. */
export async function shownGrades(
  database: Database,
  { courseId, columnId, studentIds, now, slices }: ColumnQuestion,
): Promise<ReadonlyMap<string, number>> {
  const db = tablesOf<GradesTables>(database);
  const book = await loadBook(db, courseId, slices);
  const columns = book.columns.filter((column) => column.columnId === columnId);
  const sources = book.sources.filter(({ about }) => about.kind === columns[0]?.work?.kind);
  const lines = await loadLines(db, { ...book, columns, sources }, { studentIds, reader: "own", now });
  const grades = new Map<string, number>();
  for (const [studentId, { cells }] of lines)
    for (const { points, isExcused } of cells)
      if (points !== null && !isExcused) grades.set(studentId, Math.round(points * 100));
  return grades;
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
  const limits = book.scheme.letters.map(({ from }) => from).filter((from) => from > 0);
  const passingGrade = limits.length === 0 ? null : Math.min(...limits);
  for (const some of batchesOf(studentIds, linesAtOnce)) {
    const grades = await gradesIn(db, book, { studentIds: some, now });
    const lines = await loadLines(db, book, { studentIds: some, reader: "staff", now }, grades);
    const enteredAt = await lastEntered(db, courseId, some);
    for (const [studentId, { total, cells }] of lines) {
      const work = book.columns.flatMap((column, at): WorkRecord[] => {
        const cell = cells[at];
        if (cell === undefined || cell.isExcused || cell.isUnassigned || column.hidesNames) return [];
        const { columnId, pointsMax } = column;
        const key = gradeKey(columnId, studentId);
        const grade = grades.get(key) ?? ungraded;
        const percent = cell.points === null || pointsMax === 0 ? null : (100 * cell.points) / pointsMax;
        const gradedAt = cell.isOverride || column.work === null ? enteredAt.get(key) : grade.gradedAt;
        return [
          {
            columnId,
            pointsMax: column.counts ? pointsMax : 0,
            dueAt: grade.isExpected
              ? (grade.ownMissingAfter ?? book.missingAfter.get(columnId) ?? null)
              : null,
            submittedAt: grade.submittedAt,
            gradedAt: percent === null ? null : (gradedAt ?? now),
            percent,
          },
        ];
      });
      totals.set(studentId, { total: total.percent, passingGrade, work });
    }
  }
  return totals;
}

/** When each grade was last entered in the gradebook itself, by `gradeKey`. */
async function lastEntered(db: Kysely<GradesTables>, courseId: string, studentIds: readonly string[]) {
  const rows = await db
    .selectFrom("grade_cell_changes")
    .select(({ fn }) => ["column_id", "student_id", fn.max("changed_at").as("at")])
    .where("course_id", "=", courseId)
    .where("student_id", "in", studentIds)
    .groupBy(["column_id", "student_id"])
    .execute();
  return new Map(rows.map((row) => [gradeKey(row.column_id, row.student_id), Number(row.at)]));
}
