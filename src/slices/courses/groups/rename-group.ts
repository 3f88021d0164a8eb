import { z } from "zod";
import { present } from "#base/assert.ts";
import { cleanLine } from "#base/folding.ts";
import { foldKey } from "../course/keys.ts";
import { groupSetUpdated } from "../events.ts";
import { operation } from "../tables.ts";
import { isStaffOfGroup } from "./group-policy.ts";
import { Group, groupIdField, groupNameField } from "./group-schema.ts";
import { groupsOf, requireFreeGroupName } from "./groups.ts";

/** Renames a group. */
export const renameGroup = operation({
  name: "courses.renameGroup",
  summary: "Renames a group.",
  kind: "command",
  input: z.strictObject({ groupId: groupIdField, name: groupNameField }),
  output: Group,
  policy: isStaffOfGroup,
  refusals: { group_name_taken: "conflict" },
  async handle({ input, found: { row: group, parent: set }, actor, tx, emit }) {
    const name = cleanLine(input.name);
    await requireFreeGroupName(tx, set.id, name, group.id);
    const changes = { name, name_key: foldKey(name) };
    await tx.updateTable("course_groups").set(changes).where("id", "=", group.id).execute();
    emit(groupSetUpdated, { groupSetId: set.id, courseId: set.course_id });
    const [renamed] = await groupsOf(tx, [{ ...group, ...changes }], { actor, seesMembers: true });
    return present(renamed, "one row makes one group");
  },
});
