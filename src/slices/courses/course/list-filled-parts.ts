import { z } from "zod";
import { courseParts } from "#contributions/parts.ts";
import { tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { teaches } from "../access/course-access.ts";
import { belongsToCourse } from "../policy.ts";
import { courseIdField } from "../schema.ts";
import { type CoursesTables, operation } from "../tables.ts";

/** Lists the parts of a course that have something for students. Drafts don't count. Staff also get the parts that only they use. */
export const listFilledParts = operation({
  name: "courses.listFilledParts",
  summary: "Lists the parts of a course that have something for students.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    parts: z.array(z.string()).meta({ description: "Such as `materials`, `quizzes` or `grades`." }),
  }),
  policy: belongsToCourse,
  async handle({ input, found, db, slices }) {
    const parts = await gather(courseParts.of(slices), async (ask) =>
      Object.entries(await ask(db, input.courseId, slices)).flatMap(([name, isFilled]) =>
        isFilled === true || (isFilled === "staff" && teaches(found.access)) ? name : [],
      ),
    );
    return { parts: [...new Set(parts)].sort() };
  },
});

export const announcementsAndGroups = courseParts(async (database, courseId) => {
  const db = tablesOf<CoursesTables>(database);
  const announcement = await db
    .selectFrom("announcements")
    .select("id")
    .where("course_id", "=", courseId)
    .where("posted", "=", true)
    .where("removed_at", "is", null)
    .limit(1)
    .executeTakeFirst();
  const groupSet = await db
    .selectFrom("group_sets")
    .select("id")
    .where("course_id", "=", courseId)
    .where("removed_at", "is", null)
    .limit(1)
    .executeTakeFirst();
  return { announcements: announcement !== undefined, groups: groupSet !== undefined };
});
