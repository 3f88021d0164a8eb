import { z } from "zod";
import { belongsToCourse } from "../policy.ts";
import { courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { GroupSet } from "./group-schema.ts";
import { groupSetsOf } from "./groups.ts";

/** Lists the group sets of a course, oldest first, each with your own group. */
export const listGroupSets = operation({
  name: "courses.listGroupSets",
  summary: "Lists the group sets of a course, and your group in each.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({ items: z.array(GroupSet) }),
  policy: belongsToCourse,
  async handle({ input, actor, now, db }) {
    const rows = await db
      .selectFrom("group_sets")
      .selectAll()
      .where("course_id", "=", input.courseId)
      .where("removed_at", "is", null)
      .orderBy("id")
      .execute();
    return { items: await groupSetsOf(db, rows, { actor, now }) };
  },
});
