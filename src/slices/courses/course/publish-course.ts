import { z } from "zod";
import { coursePublished } from "../events.ts";
import { managesCourse } from "../policy.ts";
import { Course, courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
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
    const { courseId } = context.input;
    return setCourseState(context, courseId, {
      isThere: (row) => row.published,
      changes: { published: true },
      onChange: () => context.emit(coursePublished, { courseId, publishedBy: changedBy(context.actor) }),
    });
  },
});
