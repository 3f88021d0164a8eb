import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { operation } from "../tables.ts";
import { membershipIn, placeInGroup, requireFreeToLeave, requirePlace } from "./group-members.ts";
import { studiesInCourseOfGroup } from "./group-policy.ts";
import { GroupSet, groupIdField } from "./group-schema.ts";
import { groupSetOf, requireSignUpOpen } from "./groups.ts";

/** Adds you to a group while sign-up is open, and removes you from another one in the set. */
export const signUpForGroup = operation({
  name: "courses.signUpForGroup",
  summary: "Joins a group, or switches from another group in the set.",
  kind: "command",
  audience: "none",
  input: z.strictObject({ groupId: groupIdField }),
  output: GroupSet,
  policy: studiesInCourseOfGroup,
  refusals: {
    sign_up_closed: "failed_precondition",
    group_full: "failed_precondition",
    work_begun: "failed_precondition",
  },
  async handle(context) {
    const { actor, tx, now } = context;
    const { row: group, parent: set } = context.found;
    const { personId } = personOf(actor);
    requireSignUpOpen(set, now);
    const place = { courseId: set.course_id, groupSetId: set.id, groupId: group.id, personId };
    const known = await membershipIn(tx, set.id, personId);
    if (known?.group_id !== group.id) {
      await requirePlace(tx, group, set.size_max);
      if (known !== null) await requireFreeToLeave(context, place);
    }
    await placeInGroup(context, place, personId);
    return groupSetOf(tx, set, { actor, now });
  },
});
