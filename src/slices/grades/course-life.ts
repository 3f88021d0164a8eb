/** Copies the grading scheme and columns with a course, never grades, and deletes its imports with it. */
import { gradeImporter } from "./imports/importer.ts";
import { courseLife, coursePart } from "./tables.ts";

const schemes = coursePart({
  choice: "gradebook",
  read: ({ db, courseId }) =>
    db.selectFrom("grading_schemes").selectAll().where("course_id", "=", courseId).execute(),
  idOf: () => null,
  async write({ tx, now, by, courseId }, rows) {
    for (const row of rows)
      await tx
        .insertInto("grading_schemes")
        .values({ ...row, course_id: courseId, version: 1, updated_by: by, updated_at: now })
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

const columns = coursePart({
  choice: "gradebook",
  read: ({ db, courseId }) =>
    db.selectFrom("grade_columns").selectAll().where("course_id", "=", courseId).orderBy("id").execute(),
  // The column of an assignment has the assignment's id, which is new in the copy.
  idOf: (row) => (row.assignment_id === null ? row.id : null),
  async write({ tx, now, courseId, newIdIfCopied }, rows) {
    for (const row of rows) {
      const id = newIdIfCopied(row.id);
      if (id === null) continue;
      await tx
        .insertInto("grade_columns")
        .values({
          ...row,
          id,
          course_id: courseId,
          assignment_id: row.assignment_id === null ? null : id,
          category_id: newIdIfCopied(row.category_id),
          created_at: now,
        })
        .execute();
    }
  },
});

export const gradesLife = courseLife({
  parts: [schemes, categories, columns],
  purge: gradeImporter.purge,
});
