/** Copies the settings of peer review with their assignments, and deletes the files with the course. */

import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { rowSchema } from "#kernel/schema/row-schema.ts";
import { activitiesByIds, activityPartFor } from "#slices/activities/api.ts";
import { assignmentSubject } from "#slices/assignments/api.ts";
import { reviewFiles } from "./files/files.ts";
import { roundSubject } from "./rounds/rounds.ts";
import { daysMax, reviewsEachMax } from "./schema.ts";
import type { ReviewsTables } from "./tables.ts";
import { reviewsTables } from "./tables.ts";

const rounds = activityPartFor<ReviewsTables>()({
  about: roundSubject,
  choice: "assignments",
  table: "review_rounds",
  isItem: false,
  portable: {
    parent: assignmentSubject.kind,
    max: 1,
    columns: rowSchema(reviewsTables.review_rounds, {
      reviews_each: z.int().min(1).max(reviewsEachMax),
    }).extend({
      due_after_ms: z
        .int()
        .min(1)
        .max(daysMax * dayMs),
    }),
    adapt: async (_step, row) => ({
      ...row,
      assignment_id: row.parent_id ?? row.assignment_id,
      opens_at: null,
    }),
  },
  async change({ tx, newIdOf }, copy) {
    const [assignment] = await activitiesByIds(tx, [newIdOf(copy.assignment_id)]);
    // Only a review that was set up late has an opening date, and a copy starts on time.
    return {
      assignment_id: newIdOf(copy.assignment_id),
      hides_names: assignment?.hides_names === true,
      opens_at: null,
    };
  },
});

export const reviewsLife = courseLifeFor<ReviewsTables>()({
  parts: [rounds],
  purge: async (step, courseId) => (await reviewFiles.drop(step, { course_id: courseId })) > 0,
  async bytes(db, courseIds) {
    const rows = await db
      .selectFrom("review_files")
      .select(({ fn }) => ["course_id", fn.sum<number>("bytes").as("bytes")])
      .where("course_id", "in", courseIds)
      .groupBy("course_id")
      .execute();
    return new Map(rows.map((row) => [row.course_id, { taught: 0, submitted: Number(row.bytes) }]));
  },
});
