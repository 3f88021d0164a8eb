/** Answers that instructors wrote or approved. Everyone in the course can read them, and the tutor cites them. */
import { z } from "zod";
import { approvedAnswers } from "#contributions/approved-answers.ts";
import { courseParts } from "#contributions/parts.ts";
import { tablesOf } from "#engines/store/port.ts";
import { coursePartFor } from "#kernel/declare/course-life.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { requireUnchanged } from "#kernel/imports/portable-part.ts";
import { reset, rowSchema } from "#kernel/schema/row-schema.ts";
import { courseRow, idField, onlyStaff } from "#slices/courses/api.ts";
import { courseAnswerChanged } from "../events.ts";
import type { CourseAnswersTable, TutorTables } from "../tables.ts";
import { tutorTables } from "../tables.ts";

export const answersPerCourseMax = 1_000;

export const courseAnswerIdField = idField("the course answer");
export const questionField = lineField(300, "The question, as students would ask it.");
export const answerField = z
  .string()
  .max(4_000)
  .regex(/\S/, "Can't be blank.")
  .meta({ description: "In Markdown. The tutor quotes all of it." });

export const CourseAnswer = z
  .object({
    courseAnswerId: z.string(),
    courseId: z.string(),
    question: z.string(),
    answer: z.string().meta({ description: "In Markdown." }),
    version: z.int(),
    updatedAt: z.int().meta({ description: "Milliseconds UTC." }),
  })
  .meta({ id: "CourseAnswer" });

export function courseAnswerOf(row: CourseAnswersTable): z.output<typeof CourseAnswer> {
  const { id, question, answer, version } = row;
  return {
    courseAnswerId: id,
    courseId: row.course_id,
    question,
    answer,
    version,
    updatedAt: row.updated_at,
  };
}

export const answerRows = courseRow<TutorTables>()({
  table: "course_answers",
  noun: "course answer",
  idField: "courseAnswerId",
});

export const editsCourseAnswer = answerRows.policy("teaches the answer's course", onlyStaff);

export const approvedCourseAnswers = approvedAnswers(async (database, courseId) => {
  const rows = await tablesOf<TutorTables>(database)
    .selectFrom("course_answers")
    .select(["question", "answer"])
    .where("course_id", "=", courseId)
    .orderBy("id")
    .execute();
  return rows.map((row) => ({ ...row, studentIds: [] }));
});

export const courseAnswerParts = courseParts(async (database, courseId) => {
  const first = await tablesOf<TutorTables>(database)
    .selectFrom("course_answers")
    .select("id")
    .where("course_id", "=", courseId)
    .limit(1)
    .executeTakeFirst();
  return { course_answers: first !== undefined };
});

export const copiedAnswers = coursePartFor<TutorTables>()({
  choice: "tutor",
  isItem: true,
  async read({ db, courseId }) {
    return db
      .selectFrom("course_answers")
      .selectAll()
      .where("course_id", "=", courseId)
      .orderBy("id")
      .execute();
  },
  idOf: ({ id }) => id,
  portable: {
    name: "course_answer",
    schema: rowSchema(tutorTables.course_answers, {
      question: questionField,
      answer: answerField,
      question_key: reset(null),
    }),
    max: answersPerCourseMax,
    hasNoDrafts: true,
    titleOf: (row) => row.question,
    path: ({ courseId, id }) => `/courses/${courseId}/tutor/answers/${id}`,
    async remove({ tx, emit, courseId }, id) {
      requireUnchanged(
        await tx.selectFrom("course_answers").select("version").where("id", "=", id).executeTakeFirst(),
      );
      await tx.deleteFrom("course_answers").where("id", "=", id).execute();
      emit(courseAnswerChanged, { courseAnswerId: id, courseId });
    },
  },
  async write({ tx, now, courseId, by, newIdOf, relinked }, rows) {
    for (const { id, question, answer } of rows)
      await tx
        .insertInto("course_answers")
        .values({
          id: newIdOf(id),
          course_id: courseId,
          question,
          answer: relinked(answer),
          question_key: null,
          version: 1,
          updated_by: by,
          updated_at: now,
        })
        .execute();
  },
});
