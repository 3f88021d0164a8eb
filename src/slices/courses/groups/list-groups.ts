import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { teaches } from "../access/course-access.ts";
import { operation } from "../tables.ts";
import { belongsToCourseOfSet } from "./group-policy.ts";
import { Group, groupSetIdField } from "./group-schema.ts";
import { groupsOf } from "./groups.ts";

/** Lists the groups of a set in the order of their creation. Shows members only to people who may see them. */
export const listGroups = operation({
  name: "courses.listGroups",
  summary: "Lists the groups of a set and their sizes. People who teach the course also see the members.",
  kind: "read",
  input: z.strictObject({ groupSetId: groupSetIdField, ...pageFields }),
  output: pageOf(Group),
  policy: belongsToCourseOfSet,
  async handle({ input, found: { row: set, access }, actor, db }) {
    const select = db
      .selectFrom("course_groups")
      .selectAll()
      .where("group_set_id", "=", set.id)
      .where("removed_at", "is", null);
    const page = await pageById(select, input, "oldest first");
    const seesMembers = teaches(access);
    return { items: await groupsOf(db, page.items, { actor, seesMembers }), nextCursor: page.nextCursor };
  },
});
