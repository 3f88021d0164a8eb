/** Copies deductions with their activity, so that next term's graders start with the list. */

import { coursePartFor } from "#kernel/declare/course-life.ts";
import { reset, rowSchema } from "#kernel/schema/row-schema.ts";
import { activitiesIn } from "#slices/activities/api.ts";
import { nextVersion } from "#slices/courses/api.ts";
import type { GradingTables } from "../tables.ts";
import { gradingTables } from "../tables.ts";
import { deductionsMax, deductionTitleField } from "./deductions.ts";

/** The part for the `course.parts` of a kind that is copied with `choice`. */
export function deductionsPart({ kind, choice }: { readonly kind: string; readonly choice: string }) {
  return coursePartFor<GradingTables>()({
    choice,
    rowsEach: 1,
    withActivity: "always",
    async read({ db, courseId, only }) {
      const ids = (await activitiesIn(db, [courseId], kind))
        .map(({ id }) => id)
        .filter((id) => only?.activityIds.includes(id) ?? true);
      if (ids.length === 0) return [];
      return db
        .selectFrom("part_deductions")
        .selectAll()
        .where("activity_id", "in", ids)
        .orderBy("id")
        .execute();
    },
    idOf: (row) => row.id,
    portable: {
      name: `${kind}_deductions`,
      schema: rowSchema(gradingTables.part_deductions, {
        title: deductionTitleField,
        is_used: reset(false),
        exact_share: reset(null),
      }),
      // Each question has its own list.
      max: 30 * deductionsMax,
      owners: [kind],
      ownerOf: (row) => row.activity_id,
      nameOf: (row) => `${row.part_id} ${row.position}`,
    },
    async write({ tx, now, courseId, by, newIdOf, newIdIfCopied }, rows) {
      for (const row of rows) {
        const partId = row.part_id === "" ? "" : newIdIfCopied(row.part_id);
        if (partId === null) continue;
        await tx
          .insertInto("part_deductions")
          .values({
            ...row,
            id: newIdOf(row.id),
            course_id: courseId,
            activity_id: newIdOf(row.activity_id),
            part_id: partId,
            is_used: false,
            exact_share: null,
            ...nextVersion({ version: 0 }, by, now),
          })
          .execute();
      }
    },
  });
}
