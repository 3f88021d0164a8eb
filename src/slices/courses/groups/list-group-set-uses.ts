import { z } from "zod";
import { groupSetUses } from "#contributions/course-setup.ts";
import { declaredKinds } from "#kernel/contributions/declared-kinds.ts";
import { gather } from "#kernel/contributions/point.ts";
import { operation } from "../tables.ts";
import { isStaffOfAnySet } from "./group-policy.ts";
import { groupSetIdField } from "./group-schema.ts";

export const listGroupSetUses = operation({
  name: "courses.listGroupSetUses",
  summary: "Lists the assignments and materials that use a group set.",
  kind: "read",
  input: z.strictObject({ groupSetId: groupSetIdField }),
  output: z.object({
    items: z.array(
      z
        .object({
          kind: declaredKinds((slices) => groupSetUses.of(slices).map(({ kind }) => kind)).meta({
            id: "GroupSetUseKind",
          }),
          id: z.string(),
          title: z.string(),
        })
        .meta({ id: "GroupSetUse" }),
    ),
  }),
  policy: isStaffOfAnySet,
  async handle({ input, found: { row }, db, slices }) {
    const groups = await db
      .selectFrom("course_groups")
      .select("id")
      .where("group_set_id", "=", input.groupSetId)
      .execute();
    const { id: groupSetId, course_id: courseId } = row;
    const set = { courseId, groupSetId, groupIds: groups.map(({ id }) => id) };
    const items = await gather(groupSetUses.of(slices), async ({ kind, using }) =>
      (await using(db, set)).map(({ id, title }) => ({ kind, id, title })),
    );
    return { items };
  },
});
