import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { changedBy, courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { courseAnswerChanged } from "../events.ts";
import { operation } from "../tables.ts";
import {
  answerField,
  answersPerCourseMax,
  CourseAnswer,
  courseAnswerOf,
  questionField,
} from "./course-answers.ts";

/** The answer keeps no link to a student or a conversation. */
export const createCourseAnswer = operation({
  name: "tutor.createCourseAnswer",
  summary: "Publishes an answer that the tutor cites from now on.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    question: questionField,
    answer: answerField,
    questionKey: z
      .string()
      .max(64)
      .optional()
      .meta({ description: "The `key` of an asked question, to mark it as answered." }),
  }),
  output: CourseAnswer,
  policy: isCourseStaff,
  refusals: { too_many_answers: "failed_precondition" },
  async handle({ input: { courseId, question, answer, questionKey }, actor, tx, now, newId, emit }) {
    const { count } = await tx
      .selectFrom("course_answers")
      .select((each) => each.fn.countAll<number>().as("count"))
      .where("course_id", "=", courseId)
      .executeTakeFirstOrThrow();
    if (Number(count) >= answersPerCourseMax)
      throw new Refusal(
        "too_many_answers",
        `A course can have ${answersPerCourseMax} answers. Remove one first.`,
      );
    const row = {
      id: newId(),
      course_id: courseId,
      question,
      answer,
      question_key: questionKey ?? null,
      version: 1,
      updated_by: changedBy(actor),
      updated_at: now,
    };
    await tx.insertInto("course_answers").values(row).execute();
    emit(courseAnswerChanged, { courseAnswerId: row.id, courseId });
    return courseAnswerOf(row);
  },
});
