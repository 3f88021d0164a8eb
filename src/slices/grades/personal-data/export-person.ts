/** Someone's grades in the export of their data: those that they can see. */

import { personSectionFor } from "#kernel/declare/person-life.ts";
import { withActivities } from "#slices/activities/api.ts";
import type { GradesTables } from "../tables.ts";

/** Hidden columns are for instructors only. */
export const cellsSection = personSectionFor<GradesTables>()({
  name: "gradebook-grades",
  title: "Gradebook grades",
  async page({ db, personId }, { limit, offset }) {
    const cells = await db
      .selectFrom("grade_cells")
      .select(["course_id", "column_id as id", "hundredths", "excused"])
      .where("student_id", "=", personId)
      .orderBy("column_id")
      .execute();
    const rows = (await withActivities(db, cells, { inTrash: true }))
      .filter(({ posted }) => posted)
      .slice(offset, offset + limit);
    return {
      rows: rows.map(({ course_id, title, hundredths, points_max_hundredths, excused }) => ({
        course_id,
        title,
        points: hundredths === null ? null : hundredths / 100,
        points_max: points_max_hundredths / 100,
        excused,
      })),
    };
  },
});
