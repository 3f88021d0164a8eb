import { z } from "zod";
import { cutPage, pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { activitiesByIds, selectHistory } from "#slices/activities/api.ts";
import { courseIdField, PersonName } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { keepsGradebook } from "./policy.ts";
import { columnIdField, studentIdField } from "./schema.ts";
import { operation } from "./tables.ts";

const GradeCellChange = z
  .object({
    pointsBefore: z.number().nullable(),
    pointsAfter: z.number().nullable(),
    excusedBefore: z.boolean(),
    excusedAfter: z.boolean(),
    reason: z.string(),
    changedBy: PersonName,
    changedAt: z.int().meta({ description: "Milliseconds UTC." }),
    source: z.enum(["gradebook", "csv", "work", "calculation", "waived", "unwaived"]).meta({
      id: "GradeCellSource",
      description:
        "Entered by hand, imported, scored in the work itself, or recalculated after a date or rule changed. `waived` and `unwaived` are about the late deduction.",
    }),
  })
  .meta({ id: "GradeCellChange" });

/**
 * While the work hides names, the list only has changes that were entered in the gradebook. `changedBy` is empty for automatic
 * changes.
 */
export const listGradeChanges = operation({
  name: "grades.listGradeChanges",
  summary: "Lists the changes to a gradebook cell and who made them, latest first.",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField,
    columnId: columnIdField,
    studentId: studentIdField,
    ...pageFields,
  }),
  output: pageOf(GradeCellChange),
  policy: keepsGradebook,
  async handle({ input, db }) {
    const select = db
      .selectFrom("grade_cell_changes")
      .selectAll()
      .where("column_id", "=", input.columnId)
      .where("student_id", "=", input.studentId)
      .where("course_id", "=", input.courseId);
    const entered = await pageById(select, input, "newest first");
    const [activity] = await activitiesByIds(db, [input.columnId]);
    const scored =
      activity?.course_id === input.courseId && !activity.hides_names
        ? await pageById(selectHistory(db, activity.id, input.studentId), input, "newest first")
        : { items: [], nextCursor: null };
    const rows = [
      ...entered.items.map((row) => ({
        ...row,
        source: row.import_id === null ? ("gradebook" as const) : ("csv" as const),
      })),
      ...scored.items.map((row) => ({ ...row, excused_before: false, excused_after: false, reason: "" })),
    ].sort((one, other) => (one.id < other.id ? 1 : -1));
    const people = await peopleByIds(
      db,
      rows.flatMap((row) => row.changed_by ?? []),
    );
    const page = cutPage(
      rows,
      input.limit,
      ({ id }) => [id],
      (row) => ({
        pointsBefore: row.hundredths_before === null ? null : row.hundredths_before / 100,
        pointsAfter: row.hundredths_after === null ? null : row.hundredths_after / 100,
        excusedBefore: row.excused_before,
        excusedAfter: row.excused_after,
        reason: row.reason,
        changedBy: { personId: row.changed_by ?? "", name: people.get(row.changed_by ?? "")?.name ?? "" },
        changedAt: row.changed_at,
        source: row.source,
      }),
    );
    return { ...page, nextCursor: page.nextCursor ?? entered.nextCursor ?? scored.nextCursor };
  },
});
