import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { percentField } from "#shared/grade-totals/schema.ts";
import { changedBy, courseIdField, managesCourse } from "#slices/courses/api.ts";
import { totalOverridden } from "../events.ts";
import { reasonLengthMax, studentIdField } from "../schema.ts";
import { requireStudent } from "../students.ts";
import { operation } from "../tables.ts";

/** Twice the full points, as in a cell of the gradebook. That leaves room for extra credit, and catches 900 for 90. */
const percentMax = 200;

/** The student sees the grade as their total, but not the reason. Without a percentage and a letter, it removes the override. */
export const overrideTotal = operation({
  name: "grades.overrideTotal",
  summary: "Sets a student's course grade instead of the calculated one, with a reason.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    studentId: studentIdField,
    percent: percentField
      .max(percentMax)
      .nullable()
      .default(null)
      .meta({ description: "Null keeps the calculated percentage." }),
    letter: lineField(
      10,
      "Any grade, such as B+ or I for incomplete. Null for the one that the percentage earns.",
    )
      .nullable()
      .default(null),
    reason: z
      .string()
      .trim()
      .max(reasonLengthMax)
      .default("")
      .meta({ description: "Only instructors see it." }),
  }),
  output: z.object({}),
  policy: managesCourse,
  async handle({ input: { courseId, studentId, percent, letter, reason }, actor, tx, now, emit }) {
    await requireStudent(tx, courseId, studentId);
    await tx
      .deleteFrom("total_overrides")
      .where("course_id", "=", courseId)
      .where("student_id", "=", studentId)
      .execute();
    emit(totalOverridden, { courseId, studentId });
    if (percent === null && letter === null) return {};
    if (reason === "") throw invalidField("reason", "Say why this grade differs from the calculated one.");
    await tx
      .insertInto("total_overrides")
      .values({
        course_id: courseId,
        student_id: studentId,
        percent: percent === null ? null : Math.round(percent * 100),
        letter,
        reason,
        changed_by: changedBy(actor),
        changed_at: now,
      })
      .execute();
    return {};
  },
});
