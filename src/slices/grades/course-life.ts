/** Copies the grading scheme and columns with a course, never grades, and deletes its imports with it. */
import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import type { ArrivalStep } from "#kernel/imports/portable-part.ts";
import { rowSchema } from "#kernel/schema/row-schema.ts";
import { MissingPolicy, TotalMethod } from "#shared/grade-totals/schema.ts";
import { activitiesIn, activityPartFor } from "#slices/activities/api.ts";
import { schemeUpdated } from "./events.ts";
import { gradeImporter } from "./imports/importer.ts";
import { columnSubject } from "./own-columns.ts";
import { charactersMax, Letter, lateDaysEachField, lateDaysField, manualColumnsMax } from "./schema.ts";
import type { GradesTables } from "./tables.ts";
import { courseLife, coursePart, gradesTables } from "./tables.ts";
import { problemOfLetters } from "./update-grading-scheme.ts";

/** Refuses to import a grading scheme into a course that has graded work, because that would change its totals. */
async function requireEmptyGradebook({ tx, courseId }: ArrivalStep<GradesTables>): Promise<void> {
  if ((await activitiesIn(tx, [courseId])).some(({ graded }) => graded))
    throw new Refusal(
      "failed_precondition",
      "This course has graded work, so its grading scheme stays as it is.",
    );
}

const schemes = coursePart({
  choice: "gradebook",
  read: ({ db, courseId }) =>
    db
      .selectFrom("grading_schemes")
      .selectAll()
      .where("course_id", "=", courseId)
      .where("updated_at", ">", 0)
      .execute(),
  idOf: () => null,
  portable: {
    name: "grading_scheme",
    schema: rowSchema(gradesTables.grading_schemes, {
      method: TotalMethod,
      missing: MissingPolicy,
      letters: z
        .array(z.object({ letter: Letter.shape.letter, from: z.int().min(0).max(10_000) }))
        .max(charactersMax)
        .refine(
          (letters) => problemOfLetters(letters) === null,
          "Two of its letters are the same, or start at the same percentage.",
        ),
      late_days: lateDaysField,
      late_days_each: lateDaysEachField,
    }),
    max: 1,
    titleOf: () => "Grading scheme",
    path: ({ courseId }) => `/courses/${courseId}/grades/scheme`,
    async adapt(step, row) {
      await requireEmptyGradebook(step);
      return row;
    },
    async remove(step) {
      const { tx, emit, courseId } = step;
      await requireEmptyGradebook(step);
      await tx.deleteFrom("grading_schemes").where("course_id", "=", courseId).execute();
      emit(schemeUpdated, { courseId });
    },
  },
  async write({ tx, now, by, courseId, newIdIfCopied }, rows) {
    for (const row of rows) {
      await tx.deleteFrom("grading_schemes").where("course_id", "=", courseId).execute();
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
    }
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
  portable: "Categories are portable content.",
  async write({ tx, courseId, newIdOf }, rows) {
    for (const row of rows)
      await tx
        .insertInto("grade_categories")
        .values({ ...row, id: newIdOf(row.id), course_id: courseId })
        .execute();
  },
});

const columns = activityPartFor<GradesTables>()({
  about: columnSubject,
  choice: "gradebook",
  isItem: false,
  portable: { max: manualColumnsMax },
});

export const gradesLife = courseLife({
  parts: [schemes, categories, columns],
  purge: gradeImporter.purge,
});
