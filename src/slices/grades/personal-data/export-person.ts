/** Someone's grades in the export of their data: those that they can see. */
import { personSectionFor } from "#kernel/declare/person-life.ts";
import type { GradesTables } from "../tables.ts";

/** Hidden columns are for instructors only. */
export const cellsSection = personSectionFor<GradesTables>()({
  name: "gradebook-grades",
  title: "Gradebook grades",
  async page({ db, personId }, { limit, offset }) {
    const rows = await db
      .selectFrom("grade_cells")
      .innerJoin("grade_columns", "grade_columns.id", "grade_cells.column_id")
      .select(["grade_cells.course_id as course_id", "title", "hundredths", "hundredths_max", "excused"])
      .where("student_id", "=", personId)
      .where("posted", "=", true)
      .orderBy("column_id")
      .limit(limit)
      .offset(offset)
      .execute();
    return {
      rows: rows.map(({ hundredths, hundredths_max, excused, ...row }) => ({
        ...row,
        points: hundredths === null ? null : hundredths / 100,
        points_max: hundredths_max / 100,
        excused,
      })),
    };
  },
});
