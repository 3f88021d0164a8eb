import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { foldKey } from "../course/keys.ts";
import { groupSetUpdated } from "../events.ts";
import { versionField } from "../schema.ts";
import { operation } from "../tables.ts";
import { requireFreeSetName } from "./create-group-set.ts";
import { groupSetRows, isStaffOfSet } from "./group-policy.ts";
import {
  GroupSet,
  groupSetIdField,
  groupSetNameField,
  groupSizeField,
  signUpField,
  signUpUntilField,
} from "./group-schema.ts";
import { groupSetOf } from "./groups.ts";
import { signUpPeriodsAfter } from "./sign-up-periods.ts";

/** Changes the given fields. With a smaller size, no one has to leave a group, but no one else can join. */
export const updateGroupSet = operation({
  name: "courses.updateGroupSet",
  summary: "Changes the name of a group set, their size, or whether students can choose one.",
  kind: "command",
  input: z.strictObject({
    groupSetId: groupSetIdField,
    version: versionField("the group set"),
    name: groupSetNameField.optional(),
    sizeMax: groupSizeField.optional(),
    signUp: signUpField.optional(),
    signUpUntil: signUpUntilField.optional(),
  }),
  output: GroupSet,
  policy: isStaffOfSet,
  refusals: {
    stale_version: "conflict",
    group_set_name_taken: "conflict",
    too_many_group_sets: "failed_precondition",
  },
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    await groupSetRows.requireVersion(tx, row, input.version);
    const name = cleanLine(input.name ?? row.name);
    await requireFreeSetName(tx, row.course_id, name, row.id);
    const signUp = {
      sign_up: input.signUp ?? row.sign_up,
      sign_up_until: input.signUpUntil === undefined ? row.sign_up_until : input.signUpUntil,
    };
    const updated = await groupSetRows.update({ tx, actor, now }, row, {
      name,
      name_key: foldKey(name),
      size_max: input.sizeMax === undefined ? row.size_max : input.sizeMax,
      ...signUp,
      sign_up_periods: signUpPeriodsAfter(row, signUp, now),
    });
    emit(groupSetUpdated, { groupSetId: row.id, courseId: row.course_id });
    return groupSetOf(tx, updated, { actor, now });
  },
});
