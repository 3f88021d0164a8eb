/** Deletes notifications with a course. They are never copied, because they belong to people. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { dropRowsOfCourse } from "#kernel/declare/drop-rows.ts";
import type { NotificationsTables } from "./tables.ts";

export const notificationsLife = courseLifeFor<NotificationsTables>()({
  purge: ({ tx }, courseId) => dropRowsOfCourse(tx, ["notifications"], courseId),
});
