import { z } from "zod";
import { lineField } from "#kernel/declare/line-field.ts";
import {
  categoryIdField,
  insertActivity,
  newActivity,
  recordAllFacts,
  saveActivity,
  saveCategory,
} from "#slices/activities/api.ts";
import { courseIdField, managesCourse } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { attendanceIn, attendanceSubject, gradesOfAttendance } from "./column.ts";

/** The column keeps its id, and so its category and overrides, if it's turned off and on again. */
export const setAttendanceGrading = operation({
  name: "live-classes.setAttendanceGrading",
  summary: "Gives attendance a column in the gradebook, for classes online and in a room.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    title: lineField(200, "The title of the column."),
    points: z
      .int()
      .min(0)
      .max(1_000)
      .meta({ description: "For attending every class. 0 removes the column." }),
    categoryId: categoryIdField,
    freeAbsences: z.int().min(0).max(100).optional().meta({
      description: "How many absences count as if the student had attended. Default: as before, or 0.",
    }),
  }),
  output: z.object({}),
  policy: managesCourse,
  changesGrades: async (question) => {
    const scope = await gradesOfAttendance(question);
    return scope && { ...scope, withTotals: question.input.categoryId !== undefined };
  },
  async handle(context) {
    const {
      input: { courseId, title, points, categoryId, freeAbsences: free_absences },
      tx,
      newId,
    } = context;
    const settings = { title, points_max_hundredths: 100 * points, graded: points > 0, deleted_at: null };
    const known = await attendanceIn(tx, courseId);
    const row =
      known ??
      newActivity(context, {
        id: newId(),
        course_id: courseId,
        kind: attendanceSubject.kind,
        title,
        published: true,
      });
    if (known === undefined) await insertActivity(tx, row);
    await saveActivity(context, row, settings);
    await saveCategory(context, row, categoryId);
    if (free_absences === undefined) return {};
    await tx
      .insertInto("attendance_rules")
      .values({ course_id: courseId, free_absences })
      .onConflict((conflict) => conflict.column("course_id").doUpdateSet({ free_absences }))
      .execute();
    await recordAllFacts(tx, row.id);
    return {};
  },
});
