import type { Kysely } from "kysely";
import { z } from "zod";
import { present } from "#base/assert.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { GradeCell, pointsField } from "#shared/grade-totals/schema.ts";
import { translatable } from "#shared/languages.ts";
import { changedBy, courseIdField, loadCourseAccess, manages } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { gradesOfCells } from "./changes/scopes.ts";
import { type Book, loadBook, loadLines, requireColumn } from "./gradebook.ts";
import { keepsGradebook } from "./policy.ts";
import { cellsPerCallMax, columnIdField, reasonLengthMax, studentIdField } from "./schema.ts";
import { requireStudent } from "./students.ts";
import { type GradeCellsTable, type GradesTables, operation } from "./tables.ts";
import { releaseOfEntry, whyInstructorOnly, writeCell } from "./write-cell.ts";

const CellChange = z
  .strictObject({
    columnId: columnIdField,
    studentId: studentIdField,
    version: z.int().min(1).meta({
      description: "The version of the cell that you last read. 1 if it was never changed in the gradebook.",
    }),
    points: pointsField.nullable().meta({
      description: "Null to remove the grade. For an assignment, its own grade then applies again.",
    }),
    excused: z.boolean().meta({ description: "Whether the student is excused, so that it doesn't count." }),
    isForMissing: z.boolean().default(false).meta({
      description:
        "With 0 points: the 0 only counts while the work is missing, so not after an extension or a submission.",
    }),
  })
  .meta({ id: "GradeCellWish" });

/** Sets all of the cells or none. Refuses if someone has changed one since it was seen. */
export const setGradeCells = operation({
  name: "grades.setGradeCells",
  summary: "Sets grades in the gradebook, or excuses students from a column.",
  kind: "command",
  assistantsMay: "give grades",
  leavesWorkAlone: true,
  input: z.strictObject({
    courseId: courseIdField,
    cells: z.array(CellChange).min(1).max(cellsPerCallMax),
    reason: z.string().max(reasonLengthMax).default("").meta({ description: "The reason, for the history." }),
  }),
  output: z.object({
    cells: z.array(GradeCell.extend({ studentId: z.string() })).meta({ description: "The new values." }),
  }),
  policy: keepsGradebook,
  refusals: { stale_version: "conflict" },
  changesGrades: ({ input }) => gradesOfCells(input.courseId, input.cells),
  async handle({ input, actor, tx, now, newId, emit, slices }) {
    const { courseId, cells, reason } = input;
    const book = await loadBook(tx, courseId, slices);
    requireDistinct(cells);
    const studentIds = [...new Set(cells.map((cell) => cell.studentId))];
    for (const studentId of studentIds) await requireStudent(tx, courseId, studentId);
    const isInstructor = manages(await loadCourseAccess(tx, actor, courseId));
    const lines = isInstructor ? null : await loadLines(tx, book, { studentIds, reader: "staff", now });
    for (const [at, request] of cells.entries()) {
      requirePoints(book, request, at);
      const before = await cellAt(tx, request);
      if ((before?.version ?? 1) !== request.version) throw await changedMeanwhile(tx, book, request);
      const after = {
        hundredths: request.points === null ? null : Math.round(request.points * 100),
        excused: request.excused,
        // A permanent 0 can't become a temporary 0 for missing work, because the history wouldn't show that change.
        is_for_missing:
          request.isForMissing && request.points === 0 && (before?.hundredths !== 0 || before.is_for_missing),
      } as const;
      const keepsZero = after.is_for_missing && before?.is_for_missing === true;
      const change = { columnId: request.columnId, hasPoints: request.points !== null && !keepsZero };
      const reserved = lines && whyInstructorOnly(book, lines.get(request.studentId), change);
      if (reserved) throw new Refusal("forbidden", reserved);
      const column = requireColumn(book, request.columnId);
      await writeCell(
        { tx, now, newId, emit },
        {
          courseId,
          columnId: request.columnId,
          studentId: request.studentId,
          before,
          after,
          release: await releaseOfEntry({ tx, now }, column, before, after),
          hundredthsMax: column.points_max_hundredths,
          reason: reason.trim(),
          by: changedBy(actor),
          importId: null,
        },
      );
    }
    return { cells: await cellsNow(tx, book, cells, now) };
  },
});

type Input = z.output<typeof CellChange>;

function requireDistinct(cells: readonly Input[]): void {
  const keys = cells.map(({ columnId, studentId }) => `${columnId} ${studentId}`);
  if (new Set(keys).size < keys.length) throw invalidField("cells", "The same cell is listed twice.");
}

/** Grades can be higher than the column's points, as extra credit. If they're much higher, it's probably a typo. */
function requirePoints({ columns }: Book, { columnId, points }: Input, at: number): void {
  const column = columns.find((each) => each.columnId === columnId);
  if (column === undefined)
    throw invalidField(`cells.${at}.columnId`, "This gradebook doesn't have this column.");
  const { pointsMax } = column;
  if (points !== null && pointsMax > 0 && points > 2 * pointsMax)
    throw invalidField(
      `cells.${at}.points`,
      `${points} is more than twice the maximum of ${pointsMax} points for "${column.title}". Is it a typo?`,
    );
}

async function cellAt(
  tx: Kysely<GradesTables>,
  { columnId, studentId }: Input,
): Promise<GradeCellsTable | undefined> {
  return tx
    .selectFrom("grade_cells")
    .selectAll()
    .where("column_id", "=", columnId)
    .where("student_id", "=", studentId)
    .executeTakeFirst();
}

/** Says who changed the cell and to what, so that the other person can choose. */
async function changedMeanwhile(
  tx: Kysely<GradesTables>,
  book: Book,
  { columnId, studentId }: Input,
): Promise<Refusal> {
  const last = await tx
    .selectFrom("grade_cell_changes")
    .selectAll()
    .where("column_id", "=", columnId)
    .where("student_id", "=", studentId)
    .orderBy("id", "desc")
    .limit(1)
    .executeTakeFirst();
  const people = await peopleByIds(tx, last === undefined ? [studentId] : [studentId, last.changed_by]);
  const column = book.columns.find((each) => each.columnId === columnId);
  const who = people.get(last?.changed_by ?? "")?.name ?? translatable("Someone");
  const student = people.get(studentId)?.name ?? translatable("this student");
  const grade = last?.hundredths_after == null ? "no grade" : `${last.hundredths_after / 100} points`;
  return new Refusal(
    "stale_version",
    `${who} changed "${column?.title ?? ""}" for ${student} in the meantime, to ${grade}${last?.excused_after === true ? ", excused" : ""}. Check the new value, then try again.`,
    { kind: "conflict" },
  );
}

async function cellsNow(tx: Kysely<GradesTables>, book: Book, requests: readonly Input[], now: number) {
  const studentIds = [...new Set(requests.map(({ studentId }) => studentId))];
  const lines = await loadLines(tx, book, { studentIds, reader: "staff", now });
  return requests.map(({ columnId, studentId }) => ({
    ...present(
      lines.get(studentId)?.cells.find((cell) => cell.columnId === columnId),
      "a cell that was set is in its line",
    ),
    studentId,
  }));
}
