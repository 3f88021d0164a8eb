import { z } from "zod";
import { teaches } from "../access/course-access.ts";
import { CourseOutline, courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { outlineOf, removedModules } from "./outline.ts";
import { seesOutline } from "./outline-policy.ts";

/**
 * Returns the headings and modules of a course in order: all of them for instructors, the published ones for everyone
 * else.
 */
export const getOutline = operation({
  name: "courses.getOutline",
  summary: "Returns a course's headings and modules, in order.",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField,
    removed: z
      .boolean()
      .default(false)
      .meta({ description: "For people who teach the course: return the removed modules instead." }),
  }),
  output: CourseOutline,
  policy: seesOutline,
  async handle({ input, found: { access }, db }) {
    const { courseId } = input;
    if (input.removed) return { courseId, modules: await removedModules(db, courseId), headings: [] };
    return outlineOf(db, courseId, { drafts: teaches(access) });
  },
});
