import { z } from "zod";
import { isLimited, teaches } from "../access/course-access.ts";
import { ownActivityIds } from "../assign/own-activities.ts";
import { belongsToCourse } from "../policy.ts";
import { Course, courseIdField } from "../schema.ts";
import { sectionsOf } from "../sections/sections-of-people.ts";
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
  handle: async ({ found: { courseId, access }, actor, db }) => ({
    ...(await findCourse(db, actor, courseId)),
    ...(teaches(access) && (await sectionsOf(db, courseId)).length > 0 && { hasSections: true }),
    ...(isLimited(access) && {
      isLimited: true,
      ownActivityIds: await ownActivityIds(db, { courseId, access }),
    }),
  }),
});
