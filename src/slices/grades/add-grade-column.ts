import { z } from "zod";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { pointsField } from "#shared/grade-totals/schema.ts";
import { activitiesIn, insertActivity, newActivity, saveCategory } from "#slices/activities/api.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { columnAdded } from "./events.ts";
import { loadBook } from "./gradebook.ts";
import { columnSubject } from "./own-columns.ts";
import { keepsGradebook } from "./policy.ts";
import { categoryIdField, GradeColumn, manualColumnsMax, titleField } from "./schema.ts";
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
  async handle(context) {
    const { input, tx, newId, emit, slices } = context;
    const { courseId } = input;
    if ((await activitiesIn(tx, [courseId], columnSubject.kind)).length >= manualColumnsMax)
      throw new Refusal(
        "too_many_columns",
        `You can add at most ${manualColumnsMax} columns to a gradebook.`,
      );
    const columnId = newId();
    const row = newActivity(context, {
      id: columnId,
      course_id: courseId,
      kind: columnSubject.kind,
      title: input.title.trim(),
      published: true,
      graded: true,
      points_max_hundredths: Math.round(input.pointsMax * 100),
      posted: input.posted,
    });
    await insertActivity(tx, row);
    await saveCategory(context, row, input.categoryId);
    emit(columnAdded, { columnId, courseId });
    const { columns } = await loadBook(tx, courseId, slices);
    return present(
      columns.find((column) => column.columnId === columnId),
      "the column was just added",
    );
  },
});
