import { z } from "zod";
import { tablesOf } from "#engines/store/port.ts";
import { type GroupSetUse, groupSetUses } from "#kernel/course-life.ts";
import { teachesCourseOfAnySet } from "./group-policy.ts";
import { groupSetIdField } from "./group-schema.ts";
import { operation } from "./tables.ts";

export const listGroupSetUses = operation({
  name: "courses.listGroupSetUses",
  summary: "Lists the assignments and materials that use a group set.",
  kind: "read",
  input: z.strictObject({ groupSetId: groupSetIdField }),
  output: z.object({
    items: z.array(
      z
        .object({
          kind: z.enum(groupSetUses).meta({ id: "GroupSetUseKind" }),
          id: z.string(),
          title: z.string(),
        })
        .meta({ id: "GroupSetUse" }),
    ),
  }),
  policy: teachesCourseOfAnySet,
  async handle({ input, found: { row }, db, slices }) {
    const groups = await db
      .selectFrom("course_groups")
      .select("id")
      .where("group_set_id", "=", input.groupSetId)
      .execute();
    const { id: groupSetId, course_id: courseId } = row;
    const set = { courseId, groupSetId, groupIds: groups.map(({ id }) => id) };
    const items: GroupSetUse[] = [];
    for (const { course } of slices)
      if (course !== undefined) items.push(...(await course.groupSetUses(tablesOf(db) as never, set)));
    return { items };
  },
});
