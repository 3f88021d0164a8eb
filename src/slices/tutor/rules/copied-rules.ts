/** A copy of a course keeps its rules for the tutor. The mode of an activity is copied along with that activity. */

import { z } from "zod";
import { coursePartFor } from "#kernel/declare/course-life.ts";
import { requireUnchanged } from "#kernel/imports/portable-part.ts";
import { rowSchema } from "#kernel/schema/row-schema.ts";
import { SwitchName } from "../pipeline/stage-names.ts";
import type { TutorTables } from "../tables.ts";
import { tutorTables } from "../tables.ts";
import { solutionField, WorkMode } from "./schema.ts";

export const copiedRules = coursePartFor<TutorTables>()({
  choice: "tutor",
  async read({ db, courseId }) {
    return db.selectFrom("tutor_course_rules").selectAll().where("course_id", "=", courseId).execute();
  },
  idOf: () => null,
  portable: {
    name: "tutor_rules",
    schema: rowSchema(tutorTables.tutor_course_rules, { stages: z.partialRecord(SwitchName, z.boolean()) }),
    max: 1,
    needsInstructor: true,
    titleOf: () => "Tutor rules",
    path: ({ courseId }) => `/courses/${courseId}/tutor/insights`,
    async remove({ tx, courseId }) {
      const rules = tx.selectFrom("tutor_course_rules").select("version").where("course_id", "=", courseId);
      requireUnchanged(await rules.executeTakeFirst());
      await tx.deleteFrom("tutor_course_rules").where("course_id", "=", courseId).execute();
    },
  },
  async write({ tx, now, courseId, by }, rows) {
    for (const row of rows)
      await tx
        .insertInto("tutor_course_rules")
        .values({ ...row, course_id: courseId, version: 1, updated_by: by, updated_at: now })
        .execute();
  },
});

export const copiedModes = coursePartFor<TutorTables>()({
  choice: "work_modes",
  withActivity: "always",
  async read({ db, courseId, only }) {
    return db
      .selectFrom("tutor_work_modes")
      .selectAll()
      .where("course_id", "=", courseId)
      .$if(only !== undefined, (query) => query.where("id", "in", only?.activityIds ?? []))
      .orderBy("id")
      .execute();
  },
  idOf: () => null,
  portable: {
    name: "tutor_mode",
    schema: rowSchema(tutorTables.tutor_work_modes, {
      mode: WorkMode,
      solution: solutionField.nullable().default(null),
    }),
    max: 10,
    needsInstructor: true,
    owners: "any",
    ownerOf: (row) => row.id,
    nameOf: (row) => row.id,
  },
  async write({ tx, courseId, newIdIfCopied }, rows) {
    for (const row of rows) {
      const id = newIdIfCopied(row.id);
      if (id !== null)
        await tx
          .insertInto("tutor_work_modes")
          .values({ ...row, id, course_id: courseId })
          .execute();
    }
  },
});
