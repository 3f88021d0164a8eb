import { z } from "zod";
import { belongsToCourse } from "../policy.ts";
import { Course, courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { findCourse } from "./courses.ts";

/** Returns a course with your role in it. For people outside the course, it doesn't exist. */
export const getCourse = operation({
  name: "courses.getCourse",
  summary: "Returns a course and your role in it.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: Course,
  policy: belongsToCourse,
  handle: ({ input, actor, db }) => findCourse(db, actor, input.courseId),
});
