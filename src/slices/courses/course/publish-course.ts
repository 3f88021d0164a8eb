import { z } from "zod";
import { managesCourse } from "../policy.ts";
import { Course, courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { setCourseState } from "./life.ts";

/** Publishes a draft. Students and observers can see it from now on. It's safe to repeat. */
export const publishCourse = operation({
  name: "courses.publishCourse",
  summary: "Publishes a draft course, so that everyone in it can see it.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField }),
  output: Course,
  policy: managesCourse,
  async handle(context) {
    const { input } = context;
    return setCourseState(context, input.courseId, {
      isThere: (row) => row.published === 1,
      changes: { published: 1 },
    });
  },
});
