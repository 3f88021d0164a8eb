/** Instructors add talks, and everyone in the course sees them. */
import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { belongsToCourse, courseIdField, idField, isCourseStaff, roleOf } from "#slices/courses/api.ts";
import { talkAdded } from "./events.ts";
import { operation } from "./tables.ts";

export const addTalk = operation({
  name: "talks.addTalk",
  summary: "Adds a student's talk.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    studentId: idField("the student"),
    title: lineField(200, "The topic."),
    dueAt: instantField("end", "When it's given."),
  }),
  output: z.object({ talkId: z.string() }),
  policy: isCourseStaff,
  async handle({ input: { courseId, studentId, title, dueAt }, tx, now, newId, emit }) {
    if ((await roleOf(tx, courseId, studentId)) !== "student")
      throw invalidField("studentId", "This course doesn't have this student.");
    const id = newId();
    const row = { id, course_id: courseId, student_id: studentId, title, due_at: dueAt };
    await tx
      .insertInto("talks")
      .values({ ...row, created_at: now })
      .execute();
    emit(talkAdded, { talkId: id, courseId });
    return { talkId: id };
  },
});

export const listTalks = operation({
  name: "talks.listTalks",
  summary: "Lists the talks of a course.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({ items: z.array(z.object({ id: z.string(), title: z.string(), dueAt: z.int() })) }),
  policy: belongsToCourse,
  handle: async ({ input, db }) => ({
    items: await db
      .selectFrom("talks")
      .select(["id", "title", "due_at as dueAt"])
      .where("course_id", "=", input.courseId)
      .orderBy("due_at")
      .execute(),
  }),
});
