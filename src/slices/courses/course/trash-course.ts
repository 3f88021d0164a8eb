import { z } from "zod";
import { managesWholeCourse } from "../policy.ts";
import { CourseName, courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { setCourseState } from "./life.ts";

/** Moves a course to the trash. Only people who manage it can see it there. */
export const trashCourse = operation({
  name: "courses.trashCourse",
  summary: "Moves a course to the trash. You can restore it for 30 days.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField }),
  output: CourseName,
  policy: managesWholeCourse,
  async handle(context) {
    const { input, actor, now } = context;
    return setCourseState(context, input.courseId, {
      isThere: (row) => row.trashed_at !== null,
      changes: { trashed_at: now, trashed_by: changedBy(actor) },
    });
  },
});
