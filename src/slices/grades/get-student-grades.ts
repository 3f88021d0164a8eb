import { z } from "zod";
import type { Time } from "#base/time.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { isLookedAs } from "#kernel/access/view.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { GradeCell, GradeTotal } from "#shared/grade-totals/schema.ts";
import { courseIdField, courseName, loadCourseAccess, PersonName, teaches } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { loadBook, loadLines } from "./gradebook.ts";
import { seesGrades } from "./policy.ts";
import { Gradebook, type GradeColumn, lateDaysLeftField, studentIdField } from "./schema.ts";
import { requireStudent } from "./students.ts";
import { type GradesTables, operation } from "./tables.ts";

/**
 * Returns the grades that a student sees in a course, and how they make up the total. Instructors can ask for any
 * student and observers for theirs. They get what the student sees, without hidden columns and unreleased grades.
 */
export const getStudentGrades = operation({
  name: "grades.getStudentGrades",
  summary: "Returns a student's grades in a course, and how the total is calculated.",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField,
    studentId: studentIdField.optional().meta({ description: "The student. Default: you." }),
  }),
  output: Gradebook.extend({
    student: PersonName,
    cells: z.array(GradeCell),
    total: GradeTotal.nullable().meta({ description: "Null if the course doesn't show totals." }),
    lateDaysLeft: lateDaysLeftField,
    lateDaysInAll: z
      .int()
      .nullable()
      .meta({ description: "Their late days for the term, with any extra ones." }),
  }),
  policy: seesGrades,
  async handle({ input, actor, db, now, slices }) {
    const { courseId } = input;
    const { personId } = personOf(actor);
    const studentId = input.studentId ?? personId;
    // Observers see what the student sees. Instructors don't see anonymous assignments.
    const isStaff = studentId !== personId && teaches(await loadCourseAccess(db, actor, courseId));
    const reader = isStaff || isLookedAs(actor) ? "staff_as_student" : "own";
    if (input.studentId !== undefined) await requireStudent(db, courseId, studentId);
    const people = await peopleByIds(db, [studentId]);
    return {
      course: await courseName(db, courseId),
      student: { personId: studentId, name: people.get(studentId)?.name ?? "" },
      ...(await gradesOfStudent(db, { courseId, studentId, reader, now, slices })),
    };
  },
});

interface GradesQuestion {
  readonly courseId: string;
  readonly studentId: string;
  readonly reader: "own" | "staff_as_student";
  readonly now: Time;
  readonly slices: Contributors;
}

/** The columns, released grades and total that a student sees. */
export async function gradesOfStudent(
  database: Database,
  { courseId, studentId, reader, now, slices }: GradesQuestion,
) {
  const db = tablesOf<GradesTables>(database);
  const book = await loadBook(db, courseId, slices);
  const question = { studentIds: [studentId], reader, now };

  const line = (await loadLines(db, book, question)).get(studentId);
  const shown = new Set(line?.cells.map(({ columnId }) => columnId));
  return {
    scheme: book.scheme,
    columns: book.columns
      .filter(({ columnId }) => shown.has(columnId))
      .map(({ replaces, ...column }): GradeColumn => {
        const activityIds = replaces?.activityIds.filter((id) => shown.has(id)) ?? [];
        return {
          ...column,
          dueAt: line?.standingIn(column.columnId).dueAt ?? column.dueAt,
          ...(replaces && activityIds.length > 0 && { replaces: { ...replaces, activityIds } }),
        };
      }),
    cells: [...(line?.cells ?? [])],
    lateDaysInAll: line?.lateDaysInAll ?? null,
    lateDaysLeft: line?.lateDaysLeft ?? null,
    total: book.scheme.showsTotal ? (line?.total ?? null) : null,
  };
}
