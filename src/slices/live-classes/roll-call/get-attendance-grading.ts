import { z } from "zod";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { attendanceIn, freeAbsencesIn } from "./column.ts";

/** Only staff need this operation, because students see the same information among their grades. */
export const getAttendanceGrading = operation({
  name: "live-classes.getAttendanceGrading",
  summary: "Returns what attendance is worth in a course.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    title: z.string().nullable().meta({ description: "Null if it never had a column." }),
    points: z.int(),
    freeAbsences: z.int(),
  }),
  policy: isCourseStaff,
  async handle({ input, db }) {
    const row = await attendanceIn(db, input.courseId);
    return {
      title: row?.title ?? null,
      freeAbsences: await freeAbsencesIn(db, input.courseId),
      points: row?.deleted_at === null ? row.points_max_hundredths / 100 : 0,
    };
  },
});
