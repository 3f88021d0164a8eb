import { z } from "zod";
import { present } from "#base/assert.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { pointsField } from "#shared/grade-totals/schema.ts";
import {
  replacesField,
  saveCategory,
  saveInTotal,
  saveReplaces,
  setActivity,
} from "#slices/activities/api.ts";
import { changedBy, courseIdField, manages } from "#slices/courses/api.ts";
import { fitCells, requireNoCellAbove } from "./changes/new-maximum.ts";
import { setHeld } from "./entered-grades.ts";
import { columnUpdated } from "./events.ts";
import { loadBook, requireColumn } from "./gradebook.ts";
import { isOwnColumn } from "./own-columns.ts";
import { keepsGradebook } from "./policy.ts";
import { categoryIdField, columnIdField, GradeColumn, titleField } from "./schema.ts";
import { operation } from "./tables.ts";

/**
 * Changes the given settings of a column. The title and points of an assignment's column belong to the assignment.
 * New points scale the grades. If they keep their points instead, no one may have more than the new maximum.
 */
export const updateGradeColumn = operation({
  name: "grades.updateGradeColumn",
  summary: "Changes a gradebook column: its category, whether it counts, and whether students can see it.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    columnId: columnIdField,
    categoryId: categoryIdField.nullable().optional(),
    posted: z.boolean().optional().meta({
      description:
        "Whether it's on students' Grades page and in their total. A released grade stays on the work's own page, except for papers.",
    }),
    counts: z.boolean().optional().meta({ description: "Whether it counts toward the total." }),
    replaces: replacesField,
    title: titleField.optional(),
    pointsMax: pointsField.optional(),
    scalesGrades: z.boolean().optional().meta({
      description:
        "What happens to grades that were entered in the gradebook out of another maximum: they keep their percentage, or their points. Default: a new `pointsMax` scales them. Only for instructors.",
    }),
    releasesEntered: z.boolean().default(false).meta({
      description:
        "Releases the grades that were entered in the gradebook, without waiting for the work's. Only for instructors.",
    }),
  }),
  output: GradeColumn,
  policy: keepsGradebook,
  refusals: { points_below_grade: "failed_precondition" },
  changesGrades: ({ input: { courseId, columnId, categoryId, counts, replaces } }) => ({
    courseId,
    activityIds: [columnId, ...(replaces?.activityIds ?? [])],
    withTotals: [categoryId, counts, replaces].some((given) => given !== undefined),
  }),
  async handle(context) {
    const { input, tx, emit, slices } = context;
    const { courseId, columnId } = input;
    const book = await loadBook(tx, courseId, slices);
    const row = requireColumn(book, columnId);
    if (!isOwnColumn(row))
      for (const field of ["title", "pointsMax"] as const)
        if (input[field] !== undefined)
          throw invalidField(field, "This comes from the assignment or quiz. Change it there.");
    await saveInTotal(context, row, input.counts);
    await saveCategory(context, row, input.categoryId);
    await saveReplaces(tx, row, input.replaces);
    const { posted = row.posted, title = row.title, pointsMax = row.points_max_hundredths / 100 } = input;
    const points_max_hundredths = Math.round(pointsMax * 100);
    const hasNewMax = points_max_hundredths !== row.points_max_hundredths;
    const { scalesGrades: scales = true } = input;
    if (input.scalesGrades !== undefined && !manages(context.found.access))
      throw new Refusal("forbidden", "Only an instructor can scale grades.");
    if (input.releasesEntered) {
      if (!manages(context.found.access))
        throw new Refusal("forbidden", "Only instructors of the course can release grades.");
      await setHeld(context, { courseId, columnId, studentIds: null }, false);
    }
    if (hasNewMax || input.scalesGrades !== undefined)
      await fitCells({ ...context, by: changedBy(context.actor) }, row, {
        hundredthsMax: points_max_hundredths,
        scales,
      });
    if (hasNewMax && (!scales || row.points_max_hundredths === 0))
      await requireNoCellAbove(tx, columnId, pointsMax);
    await setActivity(tx, columnId, { posted, title: title.trim(), points_max_hundredths });
    emit(columnUpdated, { columnId, courseId });
    const { columns } = await loadBook(tx, courseId, slices);
    return present(
      columns.find((each) => each.columnId === columnId),
      "a column that was changed is still there",
    );
  },
});
