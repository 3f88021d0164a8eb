/**
 * Images in the texts that instructors write, shown with `![description](image:course/ID)`. Any text of the course can
 * show one, also a draft in someone's browser, so they're kept as long as the course.
 */
import type { Kysely } from "kysely";
import { attachments } from "#kernel/attachments/attachments.ts";
import { coursePartFor } from "#kernel/declare/course-life.ts";
import type { CourseImagesTable, CoursesTables } from "../tables.ts";

export const courseImages = attachments<CoursesTables, CourseImagesTable>({
  table: "course_images",
  key: ["id"],
  holder: (row) => `course_images:${row.id}`,
});

/**
 * Copies images with a course. A copy choice whose texts can contain images must list "images" in its `needs`, and pass the texts
 * through `relinked`.
 */
export const imageRows = coursePartFor<CoursesTables>()({
  choice: "images",
  withActivity: "if_mentioned",
  read: async ({ db, courseId, only }) =>
    (await courseImages.list(db, { course_id: courseId })).filter(
      ({ id }) => only?.mentioned.includes(id) ?? true,
    ),
  idOf: (row) => row.id,
  portable: "An image travels with each item whose texts show it.",
  async write(step, rows) {
    for (const row of rows)
      await courseImages.insert(step, { ...row, id: step.newIdOf(row.id), course_id: step.courseId });
  },
});

/** The bytes of each course that has images. */
export async function imageBytes(
  db: Kysely<CoursesTables>,
  courseIds: readonly string[],
): Promise<(readonly [string, number])[]> {
  const sums = await db
    .selectFrom("course_images")
    .select(({ fn }) => ["course_id", fn.sum<number>("bytes").as("total")])
    .where("course_id", "in", courseIds)
    .groupBy("course_id")
    .execute();
  return sums.map(({ course_id, total }) => [course_id, Number(total)]);
}
