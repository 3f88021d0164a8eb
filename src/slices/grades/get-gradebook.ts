import { z } from "zod";
import { courseIdField, courseName } from "#slices/courses/api.ts";
import { loadBook } from "./gradebook.ts";
import { keepsGradebook } from "./policy.ts";
import { Gradebook } from "./schema.ts";
import { operation } from "./tables.ts";

/** Returns the columns of a course's gradebook and its grading scheme. `listGradebookRows` returns the students. */
export const getGradebook = operation({
  name: "grades.getGradebook",
  summary: "Returns the columns of a course's gradebook, and how totals are calculated.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: Gradebook,
  policy: keepsGradebook,
  async handle({ input: { courseId }, db, slices }) {
    const { scheme, columns } = await loadBook(db, courseId, slices);
    return { course: await courseName(db, courseId), scheme, columns: [...columns] };
  },
});
