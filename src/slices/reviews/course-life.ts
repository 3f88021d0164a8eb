/** Copies the settings of peer review with their assignments, and deletes the files with the course. */
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { reviewFiles } from "./files/files.ts";
import { roundsWith } from "./rounds/rounds.ts";
import type { ReviewsTables } from "./tables.ts";

const rounds = coursePartFor<ReviewsTables>()({
  choice: "assignments",
  read: ({ db, courseId }) => roundsWith(db, "course_id", [courseId]),
  idOf: (row) => row.id,
  async write({ tx, now, courseId, by, newIdOf }, rows) {
    for (const { assignment, ...row } of rows)
      await tx
        .insertInto("review_rounds")
        .values({
          ...row,
          id: newIdOf(row.id),
          course_id: courseId,
          assignment_id: newIdOf(assignment.row.id),
          version: 1,
          updated_by: by,
          updated_at: now,
        })
        .execute();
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
