import { z } from "zod";
import { courseIdField, idField, isCourseStaff } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";

/** Students can report the same flashcard or question again afterward. */
export const dismissReports = operation({
  name: "practice.dismissReports",
  summary: "Keeps a reported flashcard or question as it is, and deletes its reports.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField, subjectId: idField("the flashcard or question") }),
  output: z.object({}),
  policy: isCourseStaff,
  async handle({ input: { courseId, subjectId }, tx }) {
    await tx
      .deleteFrom("practice_reports")
      .where("course_id", "=", courseId)
      .where("subject_id", "=", subjectId)
      .execute();
    return {};
  },
});
