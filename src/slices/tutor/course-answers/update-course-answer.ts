import { z } from "zod";
import { versionField } from "#slices/courses/api.ts";
import { courseAnswerChanged } from "../events.ts";
import { operation } from "../tables.ts";
import {
  answerField,
  answerRows,
  CourseAnswer,
  courseAnswerIdField,
  courseAnswerOf,
  editsCourseAnswer,
  questionField,
} from "./course-answers.ts";

/** The tutor stops quoting the old text immediately. */
export const updateCourseAnswer = operation({
  name: "tutor.updateCourseAnswer",
  summary: "Changes a course answer.",
  kind: "command",
  input: z.strictObject({
    courseAnswerId: courseAnswerIdField,
    version: versionField("the course answer"),
    question: questionField.optional(),
    answer: answerField.optional(),
  }),
  output: CourseAnswer,
  policy: editsCourseAnswer,
  refusals: { stale_version: "conflict" },
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    await answerRows.requireVersion(tx, row, input.version);
    const { question = row.question, answer = row.answer } = input;
    emit(courseAnswerChanged, { courseAnswerId: row.id, courseId: row.course_id });
    return courseAnswerOf(await answerRows.update({ tx, actor, now }, row, { question, answer }));
  },
});
