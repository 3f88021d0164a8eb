import { z } from "zod";
import { groupSetRemoved, groupSetRestored } from "../events.ts";
import { operation } from "../tables.ts";
import { requireFreeSetName } from "./create-group-set.ts";
import { groupSetRows, isStaffOfAnySet } from "./group-policy.ts";
import { GroupSet, groupSetIdField } from "./group-schema.ts";
import { groupSetOf } from "./groups.ts";

/** Removes a group set with its groups, or restores it as it was. It's safe to repeat. */
export const removeGroupSet = operation({
  name: "courses.removeGroupSet",
  summary: "Removes or restores a group set.",
  kind: "command",
  input: z.strictObject({
    groupSetId: groupSetIdField,
    restore: z.boolean().default(false).meta({ description: "Set to true to restore a removed set." }),
  }),
  output: GroupSet,
  policy: isStaffOfAnySet,
  refusals: { group_set_name_taken: "conflict", too_many_group_sets: "failed_precondition" },
  changesGrades: ({ found: { courseId, row } }) => ({ courseId, groupSetId: row.id }),
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    const isRemoved = row.removed_at !== null;
    if (isRemoved !== input.restore) return groupSetOf(tx, row, { actor, now });
    if (input.restore) await requireFreeSetName(tx, row.course_id, row.name, row.id);
    const updated = await groupSetRows.update({ tx, actor, now }, row, {
      removed_at: input.restore ? null : now,
    });
    emit(input.restore ? groupSetRestored : groupSetRemoved, { groupSetId: row.id, courseId: row.course_id });
    return groupSetOf(tx, updated, { actor, now });
  },
});
