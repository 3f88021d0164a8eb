import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { GradeCell, GradeTotal } from "#shared/grade-totals/schema.ts";
import { courseIdField, managesCourse } from "#slices/courses/api.ts";
import { GradeColumn, GradingScheme, studentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { recordIdField, requireRecord } from "./records.ts";

/** The output has the same shape as that of `getStudentGrades`, with everything as it was when the grades were finalized. */
export const getFinalCalculation = operation({
  name: "grades.getFinalCalculation",
  summary: "Returns how a student's final grade was calculated.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, studentId: studentIdField, recordId: recordIdField }),
  output: z.object({
    scheme: GradingScheme,
    columns: z.array(GradeColumn),
    cells: z.array(GradeCell),
    total: GradeTotal,
    overrideReason: z.string().meta({ description: "Empty unless the grade was overridden." }),
  }),
  policy: managesCourse,
  async handle({ input, db }) {
    const { id, scheme, grade_columns: columns } = await requireRecord(db, input);
    const grade = await db
      .selectFrom("final_grades")
      .selectAll()
      .where("record_id", "=", id)
      .where("student_id", "=", input.studentId)
      .executeTakeFirst();
    if (grade === undefined)
      throw new Refusal("not_found", "This student wasn't in the course when its grades were finalized.");
    return { scheme, columns, ...grade.calculation, overrideReason: grade.override_reason };
  },
});
