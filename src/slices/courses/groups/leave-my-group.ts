import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { operation } from "../tables.ts";
import { leaveGroup, membershipIn, requireFreeToLeave } from "./group-members.ts";
import { studiesInCourseOfSet } from "./group-policy.ts";
import { GroupSet, groupSetIdField } from "./group-schema.ts";
import { groupSetOf, requireSignUpOpen } from "./groups.ts";

/** Takes you out of your group in a set while sign-up is open. */
export const leaveMyGroup = operation({
  name: "courses.leaveMyGroup",
  summary: "Leaves your group, while students can choose groups themselves.",
  kind: "command",
  audience: "none",
  input: z.strictObject({ groupSetId: groupSetIdField }),
  output: GroupSet,
  policy: studiesInCourseOfSet,
  refusals: { sign_up_closed: "failed_precondition", work_begun: "failed_precondition" },
  async handle(context) {
    const { actor, tx, now } = context;
    const { row: set } = context.found;
    const { personId } = personOf(actor);
    requireSignUpOpen(set, now);
    const member = { courseId: set.course_id, groupSetId: set.id, personId };
    if ((await membershipIn(tx, set.id, personId)) !== null) await requireFreeToLeave(context, member);
    await leaveGroup(context, member, personId);
    return groupSetOf(tx, set, { actor, now });
  },
});
