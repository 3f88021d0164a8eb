import { z } from "zod";
import { courseIdField, managesCourse } from "#slices/courses/api.ts";
import { schemeUpdated } from "./events.ts";
import { columnIdField, studentIdField } from "./schema.ts";
import { operation } from "./tables.ts";

/** Without a column or a student, it unlocks all of them. It's safe to repeat. */
export const unlockGrades = operation({
  name: "grades.unlockGrades",
  summary: "Lets the locked grades of a course, column or student follow the dates and rules again.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    columnId: columnIdField.optional(),
    studentId: studentIdField.optional(),
  }),
  output: z.object({}),
  policy: managesCourse,
  changesGrades: ({ input: { courseId, columnId, studentId } }) => ({
    courseId,
    activityIds: columnId === undefined ? undefined : [columnId],
    studentIds: studentId === undefined ? undefined : [studentId],
    // Whether work is missing changes no single grade.
    withTotals: true,
  }),
  async handle({ input: { courseId, columnId, studentId }, tx, emit }) {
    await tx
      .updateTable("grade_cells")
      .set({ lock: null })
      .where("course_id", "=", courseId)
      .where("lock", "is not", null)
      .$call((all) => (columnId === undefined ? all : all.where("column_id", "=", columnId)))
      .$call((all) => (studentId === undefined ? all : all.where("student_id", "=", studentId)))
      .execute();
    emit(schemeUpdated, { courseId });
    return {};
  },
});
