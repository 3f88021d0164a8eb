/** Deletes notifications with a course. They are never copied, because they belong to people. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { dropRowsOfCourse } from "#kernel/declare/drop-rows.ts";
import type { NoticesTables } from "./tables.ts";

export const noticesLife = courseLifeFor<NoticesTables>()({
  purge: ({ tx }, courseId) => dropRowsOfCourse(tx, ["notices"], courseId),
});
