import { z } from "zod";
import { groupRemoved } from "../events.ts";
import { keepingObligations } from "../obligations/update.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { addFormerMembers } from "./group-members.ts";
import { isStaffOfGroup } from "./group-policy.ts";
import { GroupSet, groupIdField } from "./group-schema.ts";
import { groupSetOf } from "./groups.ts";
import { membersOfGroup } from "./groups-of-people.ts";

/** Removes a group. Its members are then without a group in the set. Former members and submissions are kept. */
export const removeGroup = operation({
  name: "courses.removeGroup",
  summary: "Removes a group. Its members no longer have a group, and their work is kept.",
  kind: "command",
  input: z.strictObject({ groupId: groupIdField }),
  output: GroupSet,
  policy: isStaffOfGroup,
  changesGrades: ({ found: { courseId, parent } }) => ({ courseId, groupSetId: parent.id }),
  async handle({ found: { row: group, parent: set }, actor, tx, now, newId, emit, slices }) {
    const change = {
      courseId: set.course_id,
      only: { groupSetId: set.id },
      studentIds: await membersOfGroup(tx, group.id),
    };
    await keepingObligations({ tx, slices, now }, change, async () => {
      const members = tx.deleteFrom("group_members").where("group_id", "=", group.id).returningAll();
      await addFormerMembers({ tx, now, newId }, await members.execute(), changedBy(actor));
    });
    await tx.updateTable("course_groups").set({ removed_at: now }).where("id", "=", group.id).execute();
    emit(groupRemoved, { groupId: group.id, groupSetId: set.id, courseId: set.course_id });
    return groupSetOf(tx, set, { actor, now });
  },
});
