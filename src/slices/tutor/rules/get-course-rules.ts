import { z } from "zod";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { CourseRules } from "./schema.ts";
import { courseRulesOf, courseRulesRow, schoolRow } from "./stored-rules.ts";

/** Returns the stages as they apply, with the school's choice next to each. */
export const getCourseRules = operation({
  name: "tutor.getCourseRules",
  summary: "Returns a course's rules for the tutor.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: CourseRules,
  policy: isCourseStaff,
  handle: async ({ input, db }) =>
    courseRulesOf(await schoolRow(db), await courseRulesRow(db, input.courseId)),
});
