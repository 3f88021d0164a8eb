import { z } from "zod";
import { managesCourse } from "../policy.ts";
import { Course, courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { setCourseState } from "./life.ts";

/** Makes a course a draft again. Students' work is kept. It's safe to repeat. */
export const unpublishCourse = operation({
  name: "courses.unpublishCourse",
  summary: "Unpublishes a course, so that only the people who teach it can see it.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField }),
  output: Course,
  policy: managesCourse,
  async handle(context) {
    const { input } = context;
    return setCourseState(context, input.courseId, {
      isThere: (row) => !row.published,
      changes: { published: false },
    });
  },
});
