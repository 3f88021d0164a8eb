import { z } from "zod";
import { managesTrashedCourse } from "../policy.ts";
import { Course, courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { setCourseState } from "./life.ts";

/** Restores a course from the trash with everything in it. It is archived or a draft if it was before. */
export const restoreCourse = operation({
  name: "courses.restoreCourse",
  summary: "Restores a course from the trash.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField }),
  output: Course,
  policy: managesTrashedCourse,
  async handle(context) {
    const { input } = context;
    return setCourseState(context, input.courseId, {
      isThere: (row) => row.trashed_at === null,
      changes: { trashed_at: null, trashed_by: null },
    });
  },
});
