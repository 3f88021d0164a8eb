import { z } from "zod";
import { managesWholeCourse } from "../policy.ts";
import { Course, courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { setCourseState } from "./life.ts";

/** Reopens an archived course. It's safe to repeat. */
export const reopenCourse = operation({
  name: "courses.reopenCourse",
  summary: "Reopens an archived course.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField }),
  output: Course,
  policy: managesWholeCourse,
  async handle(context) {
    const { input } = context;
    return setCourseState(context, input.courseId, {
      isThere: (row) => row.archived_at === null,
      changes: { archived_at: null, stopped_at: null, archived_by: null },
    });
  },
});
