import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { groupSetUpdated } from "../events.ts";
import { operation } from "../tables.ts";
import { isStaffOfSet } from "./group-policy.ts";
import { Group, groupNameField, groupSetIdField, groupsPerCallMax } from "./group-schema.ts";
import { freshGroupNames, groupsOf, insertGroups, requireFreeGroupName } from "./groups.ts";

/** Adds one group with a name, or several numbered ones. */
export const addGroups = operation({
  name: "courses.addGroups",
  summary: "Adds groups to a set: a single one by name, or several numbered ones.",
  kind: "command",
  input: z.strictObject({
    groupSetId: groupSetIdField,
    name: groupNameField.default("Group"),
    count: z.int().min(1).max(groupsPerCallMax).optional().meta({
      description:
        "How many groups to add, numbered. Leave out to add a single group with exactly this name.",
    }),
  }),
  output: z.object({ items: z.array(Group) }),
  policy: isStaffOfSet,
  refusals: { group_name_taken: "conflict", too_many_groups: "failed_precondition" },
  async handle({ input, found: { row: set }, actor, tx, newId, emit }) {
    const name = cleanLine(input.name);
    if (input.count === undefined) await requireFreeGroupName(tx, set.id, name);
    const names = input.count === undefined ? [name] : await freshGroupNames(tx, set.id, name, input.count);
    const rows = await insertGroups({ tx, newId }, set.id, names);
    emit(groupSetUpdated, { groupSetId: set.id, courseId: set.course_id });
    return { items: await groupsOf(tx, rows, { actor, seesMembers: true }) };
  },
});
