/** Copies and exports rubrics with their activity. */

import { z } from "zod";
import { coursePartFor } from "#kernel/declare/course-life.ts";
import { reset, rowSchema } from "#kernel/schema/row-schema.ts";
import { activitiesByIds, copiedIds } from "#slices/activities/api.ts";
import { bestOf, Criterion, Level, requireSound } from "../rubric.ts";
import { type GradingTables, gradingTables } from "../tables.ts";
import { criteriaMax, levelsMax, rubricTextLengthMax, rubricTitleLengthMax } from "./schema.ts";

const texts = {
  title: z.string().max(rubricTitleLengthMax),
  description: z.string().max(rubricTextLengthMax),
};
const levels = z
  .array(Level.extend({ ...texts, hundredths: z.int().min(0) }))
  .min(1)
  .max(levelsMax);
const criteria = z.array(Criterion.extend({ ...texts, levels })).max(criteriaMax);

/** The current rubrics, for the `course.parts` of the one kind that has versions of them. Ids of criteria and levels are only unique within an activity, so they can stay. */
export const rubricsPart = ({ kind, choice }: { readonly kind: string; readonly choice: string }) =>
  coursePartFor<GradingTables>()({
    choice,
    rowsEach: 1,
    withActivity: "always",
    read: async ({ db, courseId, only }) =>
      db
        .selectFrom("rubric_versions")
        .selectAll()
        .where("course_id", "=", courseId)
        .where("activity_id", "in", await copiedIds({ db, courseId, only }))
        .where("state", "=", "current")
        .orderBy("activity_id")
        .orderBy("version")
        .execute(),
    idOf: () => null,
    portable: {
      name: "rubric",
      schema: rowSchema(gradingTables.rubric_versions, {
        criteria,
        state: reset("current"),
        grades: reset(0),
        grades_done: reset(0),
      }),
      max: 1,
      owners: [kind],
      ownerOf: (row) => row.activity_id,
      async adapt({ tx }, row) {
        const [activity] = await activitiesByIds(tx, [row.activity_id]);
        const points_max_hundredths = activity?.points_max_hundredths ?? 0;
        // The rubric may be worth less than the activity. The remaining points are then left to tests.
        requireSound(row.criteria, Math.min(bestOf(row.criteria), points_max_hundredths));
        // The activity's imported settings may already have created a rubric. In that case, skip this row.
        const other = await tx
          .selectFrom("rubric_versions")
          .select("version")
          .where("activity_id", "=", row.activity_id)
          .executeTakeFirst();
        return other === undefined ? { ...row, points_max_hundredths } : null;
      },
    },
    async write({ tx, now, courseId, by, newIdOf }, rows) {
      for (const row of rows)
        await tx
          .insertInto("rubric_versions")
          .values({
            ...row,
            activity_id: newIdOf(row.activity_id),
            course_id: courseId,
            version: 1,
            grades: 0,
            grades_done: 0,
            made_by: by,
            made_at: now,
            applied_at: now,
          })
          .execute();
    },
  });
