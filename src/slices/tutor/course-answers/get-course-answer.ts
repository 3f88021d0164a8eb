import { z } from "zod";
import { onlyMembers } from "#slices/courses/api.ts";
import { closedBookRefusals, requireOpenBook } from "#slices/search/api.ts";
import { operation } from "../tables.ts";
import { answerRows, CourseAnswer, courseAnswerIdField, courseAnswerOf } from "./course-answers.ts";

/** What a citation or a search result opens. */
export const getCourseAnswer = operation({
  name: "tutor.getCourseAnswer",
  summary: "Returns a course answer.",
  kind: "read",
  input: z.strictObject({ courseAnswerId: courseAnswerIdField }),
  output: CourseAnswer,
  policy: answerRows.policy("is in the answer's course", onlyMembers),
  refusals: closedBookRefusals,
  async handle({ found: { row }, actor, db, now, slices }) {
    await requireOpenBook({ database: db, actor, now, slices }, row.course_id);
    return courseAnswerOf(row);
  },
});
