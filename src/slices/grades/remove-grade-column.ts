import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { activitiesByIds, removeActivity } from "#slices/activities/api.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { columnRemoved } from "./events.ts";
import { columnSubject } from "./own-columns.ts";
import { keepsGradebook } from "./policy.ts";
import { columnIdField } from "./schema.ts";
import { operation } from "./tables.ts";

/** Removes a column without grades. Clear the grades first, so that none is lost by accident. */
export const removeGradeColumn = operation({
  name: "grades.removeGradeColumn",
  summary: "Removes a column that was added to the gradebook, if it has no grades.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField, columnId: columnIdField }),
  output: z.object({ columnId: z.string() }),
  policy: keepsGradebook,
  refusals: { column_in_use: "failed_precondition" },
  async handle(context) {
    const {
      input: { courseId, columnId },
      tx,
      emit,
    } = context;
    const [column] = await activitiesByIds(tx, [columnId], columnSubject.kind);
    if (column?.course_id !== courseId)
      throw new Refusal(
        "not_found",
        "This gradebook doesn't have this column, or it belongs to an assignment or quiz.",
      );
    const graded = await tx
      .selectFrom("grade_cells")
      .select("student_id")
      .where("column_id", "=", columnId)
      .where((each) => each.or([each("hundredths", "is not", null), each("excused", "=", true)]))
      .limit(1)
      .executeTakeFirst();
    if (graded !== undefined)
      throw new Refusal(
        "column_in_use",
        "This column has grades. Remove them first, or exclude the column from the total and hide it.",
      );
    await removeActivity(context, column);
    emit(columnRemoved, { columnId, courseId });
    return { columnId };
  },
});
