import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { managesCourse } from "../policy.ts";
import { courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { CourseLink } from "./course-link-schema.ts";
import { linksOf } from "./course-links.ts";

/** Lists the invitation links of a course, newest first. Includes expired ones, because they show how people joined. */
export const listCourseLinks = operation({
  name: "courses.listCourseLinks",
  summary: "Lists the join links of a course, and how many people used each one.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, ...pageFields }),
  output: pageOf(CourseLink),
  policy: managesCourse,
  async handle({ input, db, now }) {
    const select = db.selectFrom("course_links").selectAll().where("course_id", "=", input.courseId);
    const page = await pageById(select, input, "newest first");
    return { items: await linksOf(db, page.items, exactTime(now)), nextCursor: page.nextCursor };
  },
});
