import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { GradeCurve } from "#shared/grade-totals/schema.ts";
import { courseIdField, managesCourse } from "#slices/courses/api.ts";
import { columnUpdated } from "../events.ts";
import { loadBook, requireColumn } from "../gradebook.ts";
import { columnIdField } from "../schema.ts";
import { operation } from "../tables.ts";

const factorMax = 10;

/** The grades stay as they were given. The curve applies to them in totals, also to later ones, but not to missing work. */
export const curveGradeColumn = operation({
  name: "grades.curveGradeColumn",
  summary: "Curves the grades in a gradebook column, or removes its curve.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    columnId: columnIdField,
    curve: GradeCurve.nullable().meta({ description: "Null removes it." }),
  }),
  output: z.object({}),
  policy: managesCourse,
  changesGrades: ({ input: { courseId, columnId } }) => ({ courseId, activityIds: [columnId] }),
  async handle({ input: { courseId, columnId, curve }, tx, slices, emit }) {
    const { points_max_hundredths: hundredths_max } = requireColumn(
      await loadBook(tx, courseId, slices),
      columnId,
    );
    if (curve?.method === "multiply" && (curve.amount <= 0 || curve.amount > factorMax))
      throw invalidField("curve.amount", `Enter a factor above 0 and up to ${factorMax}, such as 1.05.`);
    await tx
      .deleteFrom("grade_curves")
      .where("course_id", "=", courseId)
      .where("column_id", "=", columnId)
      .execute();
    if (curve !== null)
      await tx
        .insertInto("grade_curves")
        .values({ course_id: courseId, column_id: columnId, curve, hundredths_max })
        .execute();
    emit(columnUpdated, { columnId, courseId });
    return {};
  },
});
