import { z } from "zod";
import { managesWholeCourse } from "../policy.ts";
import { Course, courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { setCourseState } from "./life.ts";
/** Archives a course. All further commands in it are refused with `course_archived`. It's safe to repeat. */
export const archiveCourse = operation({
  name: "courses.archiveCourse",
  summary: "Archives a course. People can still see everything in it, but no one can make changes.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField }),
  output: Course,
  policy: managesWholeCourse,
  async handle(context) {
    const { input, actor, now } = context;
    return setCourseState(context, input.courseId, {
      isThere: (row) => row.archived_at !== null,
      changes: { archived_at: now, stopped_at: now, archived_by: changedBy(actor) },
    });
  },
});
