/** Copies grading settings with a course, never grades. */

import { z } from "zod";
import { coursePartFor } from "#kernel/declare/course-life.ts";
import { reset } from "#kernel/schema/row-schema.ts";
import { copiedIds, withActivities } from "#slices/activities/api.ts";
import { newPseudonymKey, regradeRequestDaysMax } from "#slices/grading/api.ts";
import type { AssignmentsTables } from "../tables.ts";
import { GradingWorkflow } from "./grading-schema.ts";
import { putGradingRow } from "./grading-settings.ts";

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
