import { z } from "zod";
import { lineField } from "#kernel/declare/line-field.ts";
import { courseIdField, managesCourse } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";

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
  }),
  output: z.object({}),
  policy: managesCourse,
  async handle({ input: { courseId, ...column }, tx, newId }) {
    await tx
      .insertInto("attendance_columns")
      .values({ id: newId(), course_id: courseId, ...column })
      .onConflict((conflict) => conflict.column("course_id").doUpdateSet(column))
      .execute();
    return {};
  },
});
