/** Copies the grading scheme and columns with a course, never grades, and deletes its imports with it. */
import { activityPartFor } from "#slices/activities/api.ts";
import { gradeImporter } from "./imports/importer.ts";
import { columnSubject } from "./own-columns.ts";
import type { GradesTables } from "./tables.ts";
import { courseLife, coursePart } from "./tables.ts";

const schemes = coursePart({
  choice: "gradebook",
  read: ({ db, courseId }) =>
    db.selectFrom("grading_schemes").selectAll().where("course_id", "=", courseId).execute(),
  idOf: () => null,
  async write({ tx, now, by, courseId, newIdIfCopied }, rows) {
    for (const row of rows)
      await tx
        .insertInto("grading_schemes")
        .values({
          ...row,
          course_id: courseId,
          default_category_id: newIdIfCopied(row.default_category_id),
          version: 1,
          updated_by: by,
          updated_at: now,
        })
        .execute();
  },
});

const categories = coursePart({
  choice: "gradebook",
  read: ({ db, courseId }) =>
    db
      .selectFrom("grade_categories")
      .selectAll()
      .where("course_id", "=", courseId)
      .orderBy("position")
      .execute(),
  idOf: (row) => row.id,
  async write({ tx, courseId, newIdOf }, rows) {
    for (const row of rows)
      await tx
        .insertInto("grade_categories")
        .values({ ...row, id: newIdOf(row.id), course_id: courseId })
        .execute();
  },
});

const columns = activityPartFor<GradesTables>()({ about: columnSubject, choice: "gradebook", isItem: false });

export const gradesLife = courseLife({
  parts: [schemes, categories, columns],
  purge: gradeImporter.purge,
});
