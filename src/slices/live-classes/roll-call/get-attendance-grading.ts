import { z } from "zod";
import { courseIdField, teachesCourse } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { attendanceColumnsIn } from "./column.ts";

/** Students see the same among their grades. */
export const getAttendanceGrading = operation({
  name: "live-classes.getAttendanceGrading",
  summary: "Returns what attendance is worth in a course.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    title: z.string().nullable().meta({ description: "Null if it never had a column." }),
    points: z.int(),
  }),
  policy: teachesCourse,
  handle: async ({ input, db }) =>
    (await attendanceColumnsIn(db, input.courseId))[0] ?? { title: null, points: 0 },
});
