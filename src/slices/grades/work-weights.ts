/** The gradebook's settings that decide what a column is worth and who sees it. Assistants can't change them once it's in use. */

import { instructorSettings } from "#contributions/work-limits.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { GradesTables } from "./tables.ts";

export const gradebookWeights = instructorSettings(async ({ database }, courseId, work) => {
  const db = tablesOf<GradesTables>(database);
  const scheme = await db
    .selectFrom("grading_schemes")
    .select("method")
    .where("course_id", "=", courseId)
    .executeTakeFirst();
  const columns = await db
    .selectFrom("grade_columns")
    .selectAll()
    .where("course_id", "=", courseId)
    .execute();
  const categories = await db
    .selectFrom("grade_categories")
    .selectAll()
    .where("course_id", "=", courseId)
    .execute();
  const graded = db
    .selectFrom("grade_cells")
    .select("student_id")
    .where("hundredths", "is not", null)
    .limit(1);
  const manual = columns.filter(({ assignment_id }) => assignment_id === null);
  return [...work.filter(({ hasColumn }) => hasColumn), ...manual].map((each) => {
    const column = columns.find(({ id }) => id === each.id);
    const { counts = true, posted = true, hundredths_max = 0 } = column ?? {};
    const category = categories.find(({ id }) => id === column?.category_id);
    const share = scheme?.method === "weighted" ? [category?.id, category?.weight] : null;
    return {
      id: each.id,
      title: each.title,
      values: [counts, posted, hundredths_max, category?.drop_lowest ?? 0, share],
      isStarted: async () =>
        ("isStarted" in each && (await each.isStarted())) ||
        (await graded.where("column_id", "=", each.id).execute()).length > 0,
    };
  });
});
