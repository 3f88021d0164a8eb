import { z } from "zod";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { requireCategory } from "./categories.ts";
import { columnAdded } from "./events.ts";
import { loadBook } from "./gradebook.ts";
import { keepsGradebook } from "./policy.ts";
import { categoryIdField, GradeColumn, manualColumnsMax, pointsField, titleField } from "./schema.ts";
import { operation } from "./tables.ts";

/**
 * Adds a column that is graded in the gradebook, such as participation. If it has 0 points, its grades are extra
 * credit.
 */
export const addGradeColumn = operation({
  name: "grades.addGradeColumn",
  summary: "Adds a column to a course's gradebook, for grades that don't come from an assignment.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    title: titleField,
    pointsMax: pointsField.meta({ description: "The maximum points. 0 for extra credit." }),
    categoryId: categoryIdField.nullable().default(null),
    posted: z
      .boolean()
      .default(true)
      .meta({ description: "Whether students can see their grades in this column." }),
  }),
  output: GradeColumn,
  policy: keepsGradebook,
  refusals: { too_many_columns: "failed_precondition" },
  async handle({ input, tx, now, newId, emit, slices }) {
    const { courseId, categoryId } = input;
    await requireCategory(tx, courseId, categoryId);
    const { count } = await tx
      .selectFrom("grade_columns")
      .select((each) => each.fn.countAll<number>().as("count"))
      .where("course_id", "=", courseId)
      .where("assignment_id", "is", null)
      .executeTakeFirstOrThrow();
    if (Number(count) >= manualColumnsMax)
      throw new Refusal(
        "too_many_columns",
        `You can add at most ${manualColumnsMax} columns to a gradebook.`,
      );
    const columnId = newId();
    await tx
      .insertInto("grade_columns")
      .values({
        id: columnId,
        course_id: courseId,
        assignment_id: null,
        category_id: categoryId,
        title: input.title.trim(),
        hundredths_max: Math.round(input.pointsMax * 100),
        posted: input.posted,
        counts: true,
        created_at: now,
      })
      .execute();
    emit(columnAdded, { columnId, courseId });
    const { columns } = await loadBook(tx, courseId, slices);
    return present(
      columns.find((column) => column.columnId === columnId),
      "the column was just added",
    );
  },
});
