/** How group sets and their groups travel in Lyceum's own export. Their members never do. */

import { groupSetUses } from "#contributions/course-setup.ts";
import { gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { PortablePart } from "#kernel/imports/portable-part.ts";
import { reset, rowSchema, storedInstant } from "#kernel/schema/row-schema.ts";
import { foldKey } from "../course/keys.ts";
import { groupSetRemoved } from "../events.ts";
import { type CoursesTables, coursesTables } from "../tables.ts";
import { requireFreeSetName } from "./create-group-set.ts";
import { groupNameField, groupSetNameField, groupSetsMax, groupsMax } from "./group-schema.ts";

type GroupSetRow = CoursesTables["group_sets"];
type GroupRow = CoursesTables["course_groups"];

/** The key that must be unique. A removed group or set uses its id, because its name may have been reused. */
const nameOf = ({ id, name, removed_at }: GroupSetRow | GroupRow) =>
  removed_at === null ? foldKey(name) : id;

export const portableGroupSets: PortablePart<CoursesTables, GroupSetRow, GroupSetRow> = {
  name: "group_set",
  schema: rowSchema(coursesTables.group_sets, {
    name: groupSetNameField,
    sign_up_until: storedInstant.nullable(),
    sign_up_periods: reset(null),
  }),
  // Removed sets count too.
  max: 10 * groupSetsMax,
  nameOf,
  titleOf: (row) => row.name,
  path: ({ courseId }) => `/courses/${courseId}/groups`,
  async adapt({ tx, courseId, mayPublish }, row) {
    if (row.removed_at === null) await requireFreeSetName(tx, courseId, row.name);
    return { ...row, name_key: foldKey(row.name), sign_up: row.sign_up && mayPublish };
  },
  async remove({ tx, emit, slices, courseId }, groupSetId) {
    const groups = tx.selectFrom("course_groups").select("id").where("group_set_id", "=", groupSetId);
    for (const table of ["group_members", "former_group_members"] as const)
      if (
        await tx
          .selectFrom(table)
          .select("group_id")
          .where("group_id", "in", groups)
          .limit(1)
          .executeTakeFirst()
      )
        throw new Refusal("failed_precondition", "People have joined it.");
    const set = { courseId, groupSetId, groupIds: (await groups.execute()).map(({ id }) => id) };
    if ((await gather(groupSetUses.of(slices), ({ using }) => using(tx, set))).length > 0)
      throw new Refusal("failed_precondition", "Other things in the course use it.");
    await tx.deleteFrom("course_groups").where("group_set_id", "=", groupSetId).execute();
    await tx.deleteFrom("group_sets").where("id", "=", groupSetId).execute();
    emit(groupSetRemoved, { groupSetId, courseId });
  },
};

export const portableGroups: PortablePart<CoursesTables, GroupRow, GroupRow> = {
  name: "groups",
  schema: rowSchema(coursesTables.course_groups, { name: groupNameField }),
  max: groupsMax,
  owners: ["group_set"],
  ownerOf: (row) => row.group_set_id,
  nameOf,
  adapt: (_step, row) => ({ ...row, name_key: foldKey(row.name) }),
};
