/** Copies rubrics and grading settings with a course, never grades. */

import { z } from "zod";
import { coursePartFor } from "#kernel/declare/course-life.ts";
import { reset, rowSchema } from "#kernel/schema/row-schema.ts";
import { activitiesByIds, copiedIds, withActivities } from "#slices/activities/api.ts";
import {
  bestOf,
  Criterion,
  Level,
  newPseudonymKey,
  regradeRequestDaysMax,
  requireSound,
} from "#slices/grading/api.ts";
import type { AssignmentsTables } from "../tables.ts";
import { assignmentsTables } from "../tables.ts";
import {
  criteriaMax,
  GradingWorkflow,
  levelsMax,
  rubricTextLengthMax,
  rubricTitleLengthMax,
} from "./grading-schema.ts";
import { putGradingRow } from "./grading-settings.ts";

const texts = {
  title: z.string().max(rubricTitleLengthMax),
  description: z.string().max(rubricTextLengthMax),
};
const levels = z
  .array(Level.extend({ ...texts, hundredths: z.int().min(0) }))
  .min(1)
  .max(levelsMax);
const criteria = z.array(Criterion.extend({ ...texts, levels })).max(criteriaMax);

/** The current rubrics. Ids of criteria and levels are only unique within an assignment, so they can stay. */
export const rubricRows = coursePartFor<AssignmentsTables>()({
  choice: "assignments",
  rowsEach: 1,
  withActivity: "always",
  read: async ({ db, courseId, only }) =>
    db
      .selectFrom("rubrics")
      .selectAll()
      .where("course_id", "=", courseId)
      .where("assignment_id", "in", await copiedIds({ db, courseId, only }))
      .where("state", "=", "current")
      .orderBy("assignment_id")
      .orderBy("version")
      .execute(),
  idOf: () => null,
  portable: {
    name: "rubric",
    schema: rowSchema(assignmentsTables.rubrics, {
      criteria,
      state: reset("current"),
      grades: reset(0),
      grades_done: reset(0),
    }),
    max: 1,
    owners: ["assignment"],
    ownerOf: (row) => row.assignment_id,
    async adapt({ tx }, row) {
      const [assignment] = await activitiesByIds(tx, [row.assignment_id]);
      const points_max_hundredths = assignment?.points_max_hundredths ?? 0;
      // Less than the assignment's points leaves the rest to tests.
      requireSound(row.criteria, Math.min(bestOf(row.criteria), points_max_hundredths));
      // The assignment's settings can have a rubric too.
      const other = await tx
        .selectFrom("rubrics")
        .select("version")
        .where("assignment_id", "=", row.assignment_id)
        .executeTakeFirst();
      return other === undefined ? { ...row, points_max_hundredths } : null;
    },
  },
  async write({ tx, now, courseId, by, newIdOf }, rows) {
    for (const row of rows)
      await tx
        .insertInto("rubrics")
        .values({
          ...row,
          assignment_id: newIdOf(row.assignment_id),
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

/** How assignments are graded. Graders and pseudonyms belong to the old course and aren't copied. */
export const gradingRows = coursePartFor<AssignmentsTables>()({
  choice: "assignments",
  rowsEach: 1,
  withActivity: "always",
  read: async ({ db, courseId, only }) =>
    withActivities(
      db,
      await db
        .selectFrom("assignment_grading")
        .selectAll("assignment_grading")
        .select((each) => [
          "assignment_id as id",
          each
            .selectFrom("assignment_graders")
            .select(({ fn }) => fn.countAll<number>().as("graders"))
            .whereRef("assignment_graders.assignment_id", "=", "assignment_grading.assignment_id")
            .as("graders"),
        ])
        .where("assignment_grading.course_id", "=", courseId)
        .where("assignment_id", "in", await copiedIds({ db, courseId, only }))
        .orderBy("assignment_grading.assignment_id")
        .execute(),
    ),
  idOf: () => null,
  notes: ({ title, graders }) => (Number(graders) > 0 ? [{ kind: "graders_dropped", title }] : []),
  portable: {
    name: "assignment_grading",
    schema: z.object({
      assignment_id: z.string(),
      workflow: GradingWorkflow,
      regrade_request_days: z.int().min(0).max(regradeRequestDaysMax).nullable(),
      // The key is a secret. The file only says whether there is one.
      pseudonym_key: reset("").nullable(),
    }),
    max: 1,
    needsInstructor: true,
    owners: ["assignment"],
    ownerOf: (row) => row.assignment_id,
  },
  async write({ tx, now, courseId, by, newIdOf, random }, rows) {
    for (const row of rows)
      await putGradingRow(tx, {
        assignment_id: newIdOf(row.assignment_id),
        course_id: courseId,
        workflow: row.workflow,
        regrade_request_days: row.regrade_request_days,
        pseudonym_key: row.pseudonym_key === null ? null : newPseudonymKey(random),
        names_shown_at: null,
        names_shown_by: null,
        names_shown_reason: null,
        version: 1,
        updated_by: by,
        updated_at: now,
      });
  },
});
