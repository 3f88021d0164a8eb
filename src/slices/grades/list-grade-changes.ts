import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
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
    source: z
      .enum(["gradebook", "csv"])
      .meta({ id: "GradeCellSource", description: "Whether the grade was entered by hand or imported." }),
  })
  .meta({ id: "GradeCellChange" });

/**
 * Lists the changes of a cell in the gradebook, latest first. Grades given in the assignment have their own history
 * there.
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
    const page = await pageById(select, input, "newest first");
    const people = await peopleByIds(
      db,
      page.items.map((row) => row.changed_by),
    );
    return {
      ...page,
      items: page.items.map((row) => ({
        pointsBefore: row.hundredths_before === null ? null : row.hundredths_before / 100,
        pointsAfter: row.hundredths_after === null ? null : row.hundredths_after / 100,
        excusedBefore: row.excused_before,
        excusedAfter: row.excused_after,
        reason: row.reason,
        changedBy: { personId: row.changed_by, name: people.get(row.changed_by)?.name ?? "" },
        changedAt: row.changed_at,
        source: row.import_id === null ? ("gradebook" as const) : ("csv" as const),
      })),
    };
  },
});
