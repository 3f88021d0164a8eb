import { z } from "zod";
import { courseAnswerChanged } from "../events.ts";
import { operation } from "../tables.ts";
import { courseAnswerIdField, editsCourseAnswer } from "./course-answers.ts";

/** The question that it answered counts as unanswered again. */
export const removeCourseAnswer = operation({
  name: "tutor.removeCourseAnswer",
  summary: "Removes a course answer, so that the tutor no longer cites it.",
  kind: "command",
  input: z.strictObject({ courseAnswerId: courseAnswerIdField }),
  output: z.object({}),
  policy: editsCourseAnswer,
  async handle({ found, tx, emit }) {
    const { row } = found;
    await tx.deleteFrom("course_answers").where("id", "=", row.id).execute();
    emit(courseAnswerChanged, { courseAnswerId: row.id, courseId: row.course_id });
    return {};
  },
});
