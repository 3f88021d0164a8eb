import { z } from "zod";
import { isLookedAs } from "#kernel/access/view.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { courseIdField, courseName, loadCourseAccess, PersonName, teaches } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { loadBook, loadLines } from "./gradebook.ts";
import { seesGrades } from "./policy.ts";
import { Gradebook, GradeCell, GradeTotal, studentIdField } from "./schema.ts";
import { requireStudent } from "./students.ts";
import { operation } from "./tables.ts";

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
    const book = await loadBook(db, courseId, slices);
    const line = (await loadLines(db, book, { studentIds: [studentId], reader, now })).get(studentId);
    const people = await peopleByIds(db, [studentId]);
    return {
      course: await courseName(db, courseId),
      student: { personId: studentId, name: people.get(studentId)?.name ?? "" },
      scheme: book.scheme,
      columns: book.columns.filter(({ posted }) => posted),
      cells: [...(line?.cells ?? [])],
      total: book.scheme.showsTotal ? (line?.total ?? null) : null,
    };
  },
});
