/** Copies the settings of peer review with their assignments, and deletes the files with the course. */

import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { activitiesByIds, activityPartFor } from "#slices/activities/api.ts";
import { reviewFiles } from "./files/files.ts";
import { roundSubject } from "./rounds/rounds.ts";
import type { ReviewsTables } from "./tables.ts";

const rounds = activityPartFor<ReviewsTables>()({
  about: roundSubject,
  choice: "assignments",
  table: "review_rounds",
  isItem: false,
  async change({ tx, newIdOf }, copy) {
    const [assignment] = await activitiesByIds(tx, [newIdOf(copy.assignment_id)]);
    return { assignment_id: newIdOf(copy.assignment_id), hides_names: assignment?.hides_names === true };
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
